/** A button that copies text to the clipboard. If the browser refuses, it shows the text for manual selection. */
import { useCopy } from './useCopy.tsx';

interface Props {
  readonly label: string;
  readonly copied: string;
  readonly refused: string;
  readonly content: () => Promise<string>;
}

export function CopyButton({ label, copied, refused, content }: Props) {
  const { copy, message, field } = useCopy(label);
  return (
    <>
      <button type="button" class="button" onClick={async () => copy(await content(), copied, refused)}>
        {label}
      </button>
      <span role="status">{message}</span>
      {field}
    </>
  );
}
