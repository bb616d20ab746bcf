/** Copies text to the clipboard. If the browser refuses, it provides a field with the text for manual selection. */
import { useState } from 'preact/hooks';
import { copyText } from './copy-text.ts';

export function useCopy(fieldLabel?: string) {
  const [result, setResult] = useState<{ readonly message: string; readonly fallback?: string }>();
  const copy = (content: string, copied: string, refused: string) =>
    copyText(content).then(
      () => setResult({ message: copied }),
      () => setResult({ message: refused, fallback: content }),
    );
  const field = result?.fallback !== undefined && (
    <textarea
      readOnly
      rows={4}
      aria-label={fieldLabel ?? result.message}
      value={result.fallback}
      onFocus={({ currentTarget }) => currentTarget.select()}
    />
  );
  return { copy, clear: () => setResult(undefined), message: result?.message, field };
}
