/** The picture of the pool, its three values, and the sentence that says what happened. */
import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import { BootWarning, StatusIcon } from '../../../authoring.ts';
import { Board } from './Board.tsx';
import type { Fact } from './facts.ts';
import { toolTexts } from './texts.ts';
import type { Feedback, Tool } from './tool.ts';

interface Props {
  readonly tool: Tool;
  readonly facts: readonly Fact[];
  readonly feedback: Feedback;
}

/** A phone pins the result above the choices only while it leaves them a third of the screen, besides the header. */
const PINNED_SHARE = 0.56;

/** Claiming space changes no disk, so the warning about the boot loader would not apply. */
const BootNote = ({ tool: { lang, option } }: { readonly tool: Tool }): JSX.Element =>
  option?.kind === 'claim' ? <p class="widget-note">{toolTexts(lang)('rest.boot')}</p> : <BootWarning />;

export function Result({ tool, facts, feedback: { tone, title, body } }: Props): JSX.Element {
  const root = useRef<HTMLDivElement>(null);
  const [isTall, setTall] = useState(false);
  useEffect(() => {
    const observer = new ResizeObserver(() =>
      setTall((root.current?.offsetHeight ?? 0) > PINNED_SHARE * innerHeight),
    );
    if (root.current) observer.observe(root.current);
    return () => observer.disconnect();
  }, []);
  return (
    <div class="pool-result" ref={root} data-tall={isTall || undefined}>
      <Board tool={tool} />
      <dl class="pool-facts">
        {facts.map((fact) => (
          <div key={fact.label}>
            <dt>{fact.label}</dt>
            <dd data-tone={fact.tone}>
              {fact.tone && <StatusIcon />} {tool.named(fact.value)}
            </dd>
          </div>
        ))}
      </dl>
      <p class="pool-feedback">
        {tone && <StatusIcon tone={tone} />} <strong>{tool.named(title)}</strong> {tool.named(body)}
      </p>
      {tool.isBootPool && tool.view.attempt && <BootNote tool={tool} />}
    </div>
  );
}
