/** A still of a demo in the print view: the body of its slide, and its notes. */
import { signal } from '@preact/signals';
import { useLayoutEffect, useRef } from 'preact/hooks';
import { OutageResult } from '#widgets/activities/demo/OutageResult.tsx';
import { ShopPicture } from '#widgets/activities/demo/ShopPicture.tsx';
import { ClusterPicture } from '#widgets/workbench/picture/ClusterPicture.tsx';
import type { PictureScene } from '#widgets/workbench/picture/usePicture.ts';
import type { Still } from './capture.ts';
import { COLUMNS } from './excerpt.ts';

interface Props {
  readonly still: Still;
}

/** A scene without a simulation, so that the picture keeps its initial view. */
const NO_SCENE: PictureScene = { world: undefined, redraws: signal(0), wake: async () => {}, apply() {} };

const SCALES = [1, 0.9, 0.8, 0.7, 0.6, 0.5, 0.4];

/** Scales the picture down until it is whole, because paper cannot scroll. */
function fitPicture(box: HTMLElement): void {
  const parts = [...box.querySelectorAll('.pic-scroll, .pic-readout')];
  const fits = (part: Element) =>
    part.scrollHeight <= part.clientHeight + 1 && part.scrollWidth <= part.clientWidth + 1;
  for (const scale of SCALES) {
    box.style.setProperty('--picture-scale', String(scale));
    if (parts.every(fits)) return;
  }
}

export function StillBody({ still: { caption, view, terminal, powerCut } }: Props) {
  const picture = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    if (picture.current) fitPicture(picture.current);
  }, []);
  return (
    <div class="still not-content">
      {caption ? <p class="still-caption">{caption}</p> : null}
      <div class="still-picture" ref={picture}>
        {'servers' in view ? (
          <div class="demo-stage">
            <div class="demo-picture">
              <ShopPicture view={powerCut ? { ...view, downtime: undefined } : view} />
            </div>
            {powerCut && <OutageResult powerCut={powerCut} />}
          </div>
        ) : (
          <ClusterPicture scene={NO_SCENE} canFault={false} initial={view} />
        )}
      </div>
      <div class="still-terminal" translate={false} style={{ '--columns': COLUMNS }}>
        {terminal.map(({ kind, text }, at) => (
          <div key={at} data-kind={kind}>
            {text}
          </div>
        ))}
      </div>
    </div>
  );
}

/** The script of the steps that lead to the still, with what the speaker says about them. */
export function StillNotes({ still }: Props) {
  return (
    <>
      {still.steps.map(({ index, step, actions }) => (
        <div key={index} class="still-step not-content">
          <p>
            <b>{step.title}</b>
          </p>
          {step.task ? <p>{step.task}</p> : null}
          {actions.map(({ host, text }, at) => (
            <p key={at} class="still-action">
              {host ? <code translate={false}>{`${host}# ${text}`}</code> : <i>{text}</i>}
            </p>
          ))}
          {step.done || step.notes ? <p>{`${step.done ?? ''} ${step.notes}`.trim()}</p> : null}
        </div>
      ))}
    </>
  );
}
