/** Decodes the beginning of a file as UTF-8, with U+FFFD for other bytes. Returns undefined if the file is no text. */
export function textOf(bytes: Uint8Array, isCut: boolean): string | undefined {
  // a cut can be in the middle of a character
  const text = new TextDecoder().decode(bytes, { stream: isCut });
  return text.includes('\0') ? undefined : text;
}

/** Whether a text, saved as UTF-8, gives these bytes again. */
export function isExact(text: string, bytes: Uint8Array): boolean {
  const saved = new TextEncoder().encode(text);
  return saved.length === bytes.length && saved.every((byte, i) => byte === bytes[i]);
}
