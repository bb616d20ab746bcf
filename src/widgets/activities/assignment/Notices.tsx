/** Status messages about the last action. The live region stays mounted, so that screen readers announce them. */

export interface Notice {
  readonly text: string;
  readonly isProblem?: boolean;
}

export function Notices({ notices }: { readonly notices: readonly Notice[] }) {
  return (
    <div class="assignment-notices" role="status">
      {notices.map(({ text, isProblem = false }) => (
        <p key={text} data-problem={isProblem}>
          {text}
        </p>
      ))}
    </div>
  );
}
