/** What stands before and after the guide of an exercise on a page that is not its own. */
import type { ComponentChildren } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Setting } from './setting.ts';

interface Props {
  readonly setting: Setting;
}

export function Note({ setting }: Props) {
  return <p class="played-note">{setting.note}</p>;
}

export function NextLink({ setting: { next } }: Props) {
  return (
    <a class="button button-primary" href={next.href}>
      {next.label}
    </a>
  );
}

interface EndingProps extends Props {
  /** The ending scrolls into view again when this changes. */
  readonly status?: string | undefined;
  readonly children?: ComponentChildren;
}

export function Ending({ setting, status, children }: EndingProps) {
  const root = useRef<HTMLDivElement>(null);
  useEffect(() => root.current?.scrollIntoView({ block: 'nearest' }), [status]);
  return (
    <div class="played-ending" ref={root}>
      {children}
      <p>{setting.ending}</p>
      <NextLink setting={setting} />
    </div>
  );
}
