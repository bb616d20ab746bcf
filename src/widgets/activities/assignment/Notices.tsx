/** What the last action did, or why it failed. It stays in the page, so that screen readers announce it. */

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
