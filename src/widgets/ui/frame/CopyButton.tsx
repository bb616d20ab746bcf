/** A button that copies text to the clipboard. If the browser refuses, it shows the text for manual selection. */
import { useState } from 'preact/hooks';
import { copyText } from './copy-text.ts';

interface Props {
  readonly label: string;
  readonly copied: string;
  readonly refused: string;
  readonly content: () => Promise<string>;
}

export function CopyButton({ label, copied, refused, content }: Props) {
  const [result, setResult] = useState<{ readonly message: string; readonly fallback?: string }>();
  const copy = async () => {
    const text = await content();
    try {
      await copyText(text);
      setResult({ message: copied });
    } catch {
      setResult({ message: refused, fallback: text });
    }
  };
  return (
    <>
      <button type="button" class="button" onClick={copy}>
        {label}
      </button>
      <span role="status">{result?.message}</span>
      {result?.fallback === undefined ? null : (
        <textarea
          readOnly
          rows={4}
          aria-label={label}
          value={result.fallback}
          onFocus={({ currentTarget }) => currentTarget.select()}
        />
      )}
    </>
  );
}
