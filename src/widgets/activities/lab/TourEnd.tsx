/** The end of a guided lab: what the learner's power cut cost, and where to go on. */
import de from '../../../../content/i18n/tour-end.de.json' with { type: 'json' };
import en from '../../../../content/i18n/tour-end.en.json' with { type: 'json' };
import { measurePowerCut } from '../../../course/exercise/facts/power-cut.ts';
import { spanText } from '../../../simulator/story/span-text.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { textsFor } from '../../ui/frame/texts.ts';
import { reveal } from '../../workbench/guide/reveal.ts';
import type { GuideProps } from './guide-props.ts';
import './tour-end.css';

const FIGURES = ['downtimeMs', 'lostMs'] as const;
const PAGES = ['getting-started', 'how-to', 'drills', 'placement', 'from-vmware'] as const;

const revealTask = (element: Element | null) => reveal(element?.closest('.lab-task') ?? null);

export function TourEnd({ lang, scene }: GuideProps) {
  const text = textsFor(lang, { de, en });
  const cut = scene.world && measurePowerCut(scene.world);
  return (
    <div class="tour-end" ref={revealTask}>
      {cut ? (
        <dl>
          {FIGURES.map((figure) => (
            <div key={figure}>
              <dt>{text(figure)}</dt>
              <dd class="tour-figure">{spanText(cut[figure], lang)}</dd>
              <dd>{text(`${figure}.why`)}</dd>
            </div>
          ))}
        </dl>
      ) : null}
      <h3>{text('next')}</h3>
      <ul>
        {PAGES.map((page) => (
          <li key={page}>
            <a href={pagePath(lang, page)}>{text(page)}</a>
          </li>
        ))}
      </ul>
    </div>
  );
}
