/** The note above the task pane of a shared or assigned exercise, and the link at its end. */
import { LinkButton } from '../../ui/controls/Button.tsx';
import type { ExercisePageContext } from './page-context.ts';

interface Props {
  readonly setting: ExercisePageContext;
}

export function Note({ setting }: Props) {
  return <p class="played-note">{setting.note}</p>;
}

export function NextLink({ setting: { next } }: Props) {
  return (
    <LinkButton isPrimary href={next.href}>
      {next.label}
    </LinkButton>
  );
}
