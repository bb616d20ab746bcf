import { fireEvent } from '@testing-library/preact/pure';

/** Chooses files, given as texts by name, in a file picker. */
export function chooseFiles(picker: Element, texts: Record<string, string>, type = ''): void {
  const files = Object.entries(texts).map(([name, text]) => new File([text], name, { type }));
  fireEvent.change(picker, { target: { files } });
}
