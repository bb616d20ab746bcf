/** A button that does not submit its form. */
import type { ButtonHTMLAttributes } from 'preact';

interface Props extends Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'class' | 'type' | 'ref'> {
  readonly isPrimary?: boolean;
}

export function Button({ isPrimary, ...button }: Props) {
  return <button type="button" class={isPrimary ? 'button button-primary' : 'button'} {...button} />;
}
