import { parseDocument, visit } from 'yaml';

export type Yaml = string | Yaml[] | { [key: string]: Yaml } | undefined;

export const mapOf = (value: Yaml) => (typeof value === 'object' && !Array.isArray(value) ? value : {});

export const listOf = (value: Yaml) => (Array.isArray(value) ? value : []);

/** Reads a compose file with its anchors, or nothing of a wrong one. All scalars are texts, and pass through `fill`. */
export function readYaml(text: string, fill: (scalar: string) => string): Yaml {
  // the parser's errors quote the file, and the check of the node names the mistake
  const document = parseDocument(text, { schema: 'failsafe', merge: true, logLevel: 'silent' });
  visit(document, {
    Scalar(_, scalar) {
      scalar.value = typeof scalar.value === 'string' ? fill(scalar.value) : scalar.value;
    },
  });
  try {
    return document.errors.length > 0 ? undefined : document.toJS({ reviver: (_, value) => value ?? '' }) || undefined;
  } catch {
    return undefined;
  }
}
