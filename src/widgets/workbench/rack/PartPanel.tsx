/** The part in hand, with every way in which it can fail: a switch that is on while all is well. */
import { useEffect, useRef } from 'preact/hooks';
import type { Harm, Part } from '../../../course/models/faults/parts.ts';
import type { Texts } from '../../ui/frame/texts.ts';
import { partName } from '../picture/model/fact-texts.ts';
import { type FaultsText, harmName, harmState } from './texts.ts';

interface Props {
  readonly text: Texts<FaultsText>;
  readonly id: string;
  readonly part: Part | undefined;
  /** Rises when the keyboard has taken a part: the focus comes here. */
  readonly calls: number;
  readonly toggle: (part: Part, harm: Harm) => void;
  readonly corrupt: (part: Part) => void;
  readonly close: () => void;
}

function HarmSwitch({ text, harm, toggle }: { text: Props['text']; harm: Harm; toggle: () => void }) {
  const { isDone } = harm;
  return (
    <button
      type="button"
      role="switch"
      aria-checked={!isDone}
      class={`button rack-harm${isDone ? ' rack-harm-done' : ''}`}
      onClick={toggle}
    >
      <span aria-hidden="true" class="rack-sign">
        {isDone ? '✕' : '●'}
      </span>
      <span>{harmName(text, harm)}</span>
      <span aria-hidden="true" class="rack-word">
        {harmState(text, harm)}
      </span>
    </button>
  );
}

export function PartPanel({ text, id, part, calls, toggle, corrupt, close }: Props) {
  const panel = useRef<HTMLElement>(null);
  useEffect(() => {
    if (calls > 0) panel.current?.querySelector('button')?.focus();
  }, [calls]);
  return (
    <section
      class={`rack-panel${part ? ' rack-panel-full' : ''}`}
      id={id}
      ref={panel}
      aria-label={part ? text('hand', { part: partName(text, part) }) : text('rack')}
      onKeyDown={({ key }) => {
        if (key === 'Escape') close();
      }}
    >
      {part ? (
        <>
          <p class="rack-title">{partName(text, part)}</p>
          {part.harms.map((harm) => (
            <HarmSwitch
              key={`${harm.kind} ${harm.name}`}
              text={text}
              harm={harm}
              toggle={() => toggle(part, harm)}
            />
          ))}
          {part.kind === 'disk' ? (
            <button type="button" class="button" onClick={() => corrupt(part)}>
              {text('corrupt')}
            </button>
          ) : null}
          <button type="button" class="button" title={text('closeHelp')} onClick={close}>
            {text('close')}
          </button>
        </>
      ) : (
        <p>{text('help')}</p>
      )}
    </section>
  );
}
