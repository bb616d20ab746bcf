/** The site's button, and a link that looks like one. */
import type { AnchorHTMLAttributes, ButtonHTMLAttributes, Ref } from 'preact';

interface Appearance {
  /** Styles the button as the main action. A screen has at most one. */
  readonly isPrimary?: boolean | undefined;
  /** Draws the button without a border, for toolbars. */
  readonly isQuiet?: boolean | undefined;
  readonly class?: string | undefined;
}

function classOf({ isPrimary, isQuiet, class: extra }: Appearance): string {
  return ['button', isPrimary && 'button-primary', isQuiet && 'button-quiet', extra]
    .filter(Boolean)
    .join(' ');
}

interface Props extends Appearance, Omit<ButtonHTMLAttributes<HTMLButtonElement>, 'class' | 'ref'> {
  readonly buttonRef?: Ref<HTMLButtonElement>;
}

/** A styled button. Its `type` defaults to `button`, so it does not submit a surrounding form. */
export function Button({ isPrimary, isQuiet, class: extra, buttonRef = null, ...button }: Props) {
  return (
    <button type="button" class={classOf({ isPrimary, isQuiet, class: extra })} ref={buttonRef} {...button} />
  );
}

interface LinkProps extends Appearance, Omit<AnchorHTMLAttributes<HTMLAnchorElement>, 'class' | 'ref'> {
  readonly href: string;
}

export function LinkButton({ isPrimary, isQuiet, class: extra, ...link }: LinkProps) {
  return <a class={classOf({ isPrimary, isQuiet, class: extra })} {...link} />;
}
