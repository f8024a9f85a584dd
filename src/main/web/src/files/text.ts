/** Decodes the beginning of a file. Returns undefined if the file is no text. */
export function textOf(bytes: Uint8Array, isCut: boolean): string | undefined {
  const mark = String.fromCharCode(...bytes.subarray(0, 2));
  const encoding = mark === '\xff\xfe' ? 'utf-16le' : mark === '\xfe\xff' ? 'utf-16be' : 'utf-8';
  let text: string;
  try {
    // a cut can be in the middle of a character
    text = new TextDecoder(encoding, { fatal: true }).decode(bytes, { stream: isCut });
  } catch {
    text = new TextDecoder('windows-1252').decode(bytes);
  }
  return text.includes('\0') ? undefined : text;
}

/** Whether a text, saved as UTF-8, gives these bytes again. */
export function isExact(text: string, bytes: Uint8Array): boolean {
  const saved = new TextEncoder().encode(text);
  return saved.length === bytes.length && saved.every((byte, i) => byte === bytes[i]);
}
