<script lang="ts">
  import { defaultKeymap, history, historyKeymap, indentWithTab } from '@codemirror/commands';
  import { yaml } from '@codemirror/lang-yaml';
  import { HighlightStyle, syntaxHighlighting } from '@codemirror/language';
  import { lintGutter, setDiagnostics } from '@codemirror/lint';
  import { EditorState } from '@codemirror/state';
  import { EditorView, highlightActiveLine, highlightSpecialChars, keymap, lineNumbers, placeholder } from '@codemirror/view';
  import { tags } from '@lezer/highlight';
  import { untrack } from 'svelte';
  import { withLineEndsOf } from './files';

  interface Props {
    /** The name of the file. Each file has its own undo. */
    name: string;
    text: string;
    onchange: (text: string, isPasted: boolean) => void;
    hint?: string;
    mistake?: { line: number; message: string };
  }

  let { name, text, onchange, hint = '', mistake }: Props = $props();

  const COLOURS = HighlightStyle.define([
    { tag: tags.definition(tags.propertyName), color: 'var(--log-0)' },
    { tag: [tags.string, tags.special(tags.string)], color: 'var(--log-1)' },
    { tag: [tags.labelName, tags.typeName, tags.keyword], color: 'var(--log-4)' },
    { tag: [tags.separator, tags.punctuation, tags.meta], color: 'var(--soft)' },
    { tag: tags.comment, color: 'var(--soft)', fontStyle: 'italic' },
  ]);

  const THEME = EditorView.theme({
    '&': { height: '100%' },
    '&.cm-focused': { outline: 'none' },
    '.cm-scroller': { fontFamily: 'var(--mono)', fontSize: '0.92rem', lineHeight: '1.6' },
    '.cm-content': { padding: 'var(--space-2) 0', caretColor: 'var(--text)' },
    '.cm-gutters': { color: 'var(--soft)', background: 'var(--panel)', border: 'none' },
    '.cm-activeLine': { background: 'none' },
    '&.cm-focused .cm-activeLine': { background: 'color-mix(in srgb, var(--accent) 6%, transparent)' },
    '.cm-placeholder': { color: 'var(--soft)' },
    '.cm-lintRange-error': { backgroundColor: 'var(--bad-back)' },
    '.cm-tooltip': { maxWidth: '32rem', background: 'var(--raised)', border: '1px solid var(--line)' },
  });

  let view = $state.raw<EditorView>();

  const file = $derived(name);
  const shown = $derived(text.replaceAll('\r\n', '\n'));

  export function goTo(line: number): void {
    view?.dispatch({ selection: { anchor: lineAt(view, line).to }, scrollIntoView: true });
    view?.focus();
  }

  const lineAt = ({ state: { doc } }: EditorView, line: number) => doc.line(Math.max(1, Math.min(line, doc.lines)));

  /** The policy of the page allows no <style>. In a shadow root, CodeMirror adopts its style sheets instead. */
  function mount(host: HTMLElement): () => void {
    const root = host.attachShadow({ mode: 'open' });
    const created = new EditorView({ parent: root, root });
    view = created;
    return () => created.destroy();
  }

  /** If Chrome itself typed over coloured text, it would try a style attribute, which the policy refuses, too. */
  function typeOver(event: InputEvent, target: EditorView): boolean {
    if (event.inputType !== 'insertText' || !event.data || target.state.selection.main.empty) {
      return false;
    }
    target.dispatch(target.state.replaceSelection(event.data), { userEvent: 'input.type', scrollIntoView: true });
    return true;
  }

  $effect(() => {
    const extensions = [
      lineNumbers(),
      lintGutter(),
      history(),
      highlightActiveLine(),
      highlightSpecialChars(),
      keymap.of([...defaultKeymap, ...historyKeymap, indentWithTab]),
      /\.ya?ml$/.test(file) ? [yaml(), syntaxHighlighting(COLOURS)] : [],
      placeholder(untrack(() => hint)),
      THEME,
      EditorView.domEventHandlers({ beforeinput: typeOver }),
      // a lone CR stays in the text
      EditorState.lineSeparator.of('\n'),
      EditorView.clipboardInputFilter.of((pasted) => pasted.replaceAll('\r\n', '\n')),
      EditorView.contentAttributes.of({ 'aria-label': `Text of ${file}`, 'aria-description': 'Tab indents. Escape and then Tab leaves the editor.', tabindex: '0' }),
      EditorView.updateListener.of(({ docChanged, state, transactions }) => {
        if (docChanged && state.doc.toString() !== shown) {
          onchange(withLineEndsOf(text, state.doc.toString()), transactions.some((each) => each.isUserEvent('input.paste')));
        }
      }),
    ];
    view?.setState(EditorState.create({ doc: untrack(() => shown), extensions }));
  });

  $effect(() => {
    if (view && view.state.doc.toString() !== shown) {
      view.dispatch({ changes: { from: 0, to: view.state.doc.length, insert: shown } });
    }
  });

  $effect(() => {
    void file;
    if (view) {
      const line = mistake && lineAt(view, mistake.line);
      const marks = line ? [{ from: line.to - line.text.trimStart().length, to: line.to, severity: 'error' as const, message: mistake.message }] : [];
      view.dispatch(setDiagnostics(view.state, marks));
    }
  });
</script>

<!-- the shortcuts of the page would take typed characters for commands -->
<!-- svelte-ignore a11y_no_static_element_interactions -->
<div {@attach mount} onkeydown={(event) => event.key.length === 1 && !event.ctrlKey && !event.metaKey && event.stopPropagation()}></div>

<style>
  div {
    height: 100%;
    min-height: 0;
    overflow: hidden;
    background: var(--panel);
    border: 1px solid var(--edge);
    border-radius: var(--round);
  }

  div:focus-within {
    border-color: var(--accent);
    outline: 1px solid var(--accent);
  }
</style>
