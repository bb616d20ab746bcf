/** Lets a part skip the frames in which it has not changed. Most parts of a moving figure stand still. */
import { Component, type ComponentChildren, type ComponentType } from 'preact';

function haveSameValues<Props extends object>(one: Props, other: Props): boolean {
  for (const key in one) if (one[key] !== other[key]) return false;
  for (const key in other) if (!(key in one)) return false;
  return true;
}

/**
 * Like `memo` in `preact/compat`, which would also change how Preact treats every element of the page.
 *
 * @__NO_SIDE_EFFECTS__
 */
export function memoized<Props extends object>(
  draw: (props: Props) => ComponentChildren,
): ComponentType<Props> {
  return class extends Component<Props> {
    override shouldComponentUpdate(next: Props): boolean {
      return !haveSameValues<Props>(this.props, next);
    }

    override render(): ComponentChildren {
      return draw(this.props);
    }
  };
}
