/** Status messages about the last action. The live region stays mounted, so that screen readers announce them. */
import { announced } from '../../ui/announce/announced.ts';

export interface Notice {
  readonly text: string;
  readonly isProblem?: boolean;
}

export function Notices({ notices }: { readonly notices: readonly Notice[] }) {
  return (
    <div class="assignment-notices" role="status" {...announced}>
      {notices.map(({ text, isProblem = false }) => (
        <p key={text} data-problem={isProblem}>
          {text}
        </p>
      ))}
    </div>
  );
}
