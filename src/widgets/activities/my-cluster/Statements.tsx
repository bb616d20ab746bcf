/** Lists the consequences of a failure, each with a status icon. */
import type { Statement } from '#my-cluster/sentences/outcome-text.ts';

export function Statements({ statements }: { readonly statements: readonly Statement[] }) {
  return (
    <ul class="plain-list mc-statements">
      {statements.map(({ tone, text, guests }) => (
        <li key={text} data-tone={tone}>
          {guests ? <b>{guests}</b> : null} {text}
        </li>
      ))}
    </ul>
  );
}
