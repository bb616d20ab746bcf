import copyBySelection from 'copy-text-to-clipboard';

/** Copies text, also on plain http, where the Clipboard API does not exist. Rejects if the browser refuses. */
export async function copyText(text: string): Promise<void> {
  if (navigator.clipboard) return navigator.clipboard.writeText(text);
  // Nothing outside an open modal dialog can be selected.
  const target = document.querySelector<HTMLElement>('dialog:modal') ?? document.body;
  if (!copyBySelection(text, { target })) throw new Error('The browser refused to copy the text.');
}
