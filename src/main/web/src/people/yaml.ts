import { yamlLanguage } from '@codemirror/lang-yaml';

export type Yaml = string | Yaml[] | { [key: string]: Yaml } | undefined;

type Node = ReturnType<typeof yamlLanguage.parser.parse>['topNode'];

const VALUE = /Mapping$|Sequence$|Literal$|^(Anchored|Alias|Tagged)$/;

export const mapOf = (value: Yaml) => (typeof value === 'object' && !Array.isArray(value) ? value : {});

export const listOf = (value: Yaml) => (Array.isArray(value) ? value : []);

/** Reads a file that compose has accepted, with its anchors. All scalars are texts, and pass through `fill`. */
export function readYaml(text: string, fill: (scalar: string) => string): Yaml {
  const anchors = new Map<string, Yaml>();
  const source = (node: Node | null) => (node ? text.slice(node.from, node.to) : '');

  function inside(parent: Node | null): Yaml {
    let node = parent?.firstChild;
    while (node && !VALUE.test(node.name)) {
      node = node.nextSibling;
    }
    return node ? read(node) : undefined;
  }

  function read(node: Node): Yaml {
    if (node.name.endsWith('Mapping')) {
      const { '<<': merged, ...own } = Object.fromEntries(node.getChildren('Pair').map((pair) => [String(inside(pair.getChild('Key'))), inside(pair)]));
      return Object.assign({}, ...[merged].flat().reverse().map(mapOf), own);
    }
    if (node.name.endsWith('Sequence')) {
      return node.getChildren('Item').map(inside);
    }
    if (node.name === 'Anchored') {
      const name = source(node.getChild('Anchor')).slice(1);
      return anchors.set(name, inside(node)).get(name);
    }
    if (node.name === 'Alias') {
      return anchors.get(source(node).slice(1));
    }
    return node.name === 'Tagged' ? inside(node) : fill(node.name === 'QuotedLiteral' ? source(node).slice(1, -1) : source(node));
  }

  return inside(yamlLanguage.parser.parse(text).topNode.getChild('Document'));
}
