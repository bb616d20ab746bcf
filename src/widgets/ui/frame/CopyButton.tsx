/** A button that copies text to the clipboard. If the browser refuses, it shows the text for manual selection. */
import { useCopy } from './useCopy.tsx';

interface Props {
  readonly label: string;
  readonly copied: string;
  readonly refused: string;
  readonly content: () => Promise<string> | string;
  /** Hides the button in SCORM packages. */
  readonly isWebOnly?: boolean;
}

export function CopyButton({ label, copied, refused, content, isWebOnly }: Props) {
  const { copy, message, field } = useCopy(label);
  return (
    <>
      <button
        type="button"
        class="button"
        data-web-only={isWebOnly}
        onClick={async () => copy(await content(), copied, refused)}
      >
        {label}
      </button>
      <span role="status">{message}</span>
      {field}
    </>
  );
}
