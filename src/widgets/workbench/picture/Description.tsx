/** A text description of the cluster's state, with a forecast of when guests that are down will run again. */
import { useEffect, useRef, useState } from 'preact/hooks';
import { StatusIcon } from '../../ui/drawings/StatusIcon.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { useIsShown } from '../../ui/frame/useIsShown.ts';
import type { ClusterScene } from '../scene/page-scenes.ts';
import { useThrottledView } from '../scene/useThrottledView.ts';
import { workbenchTexts } from '../texts.ts';
import './description.css';
import { useForecast } from './useForecast.ts';

export function Description({ scene }: { readonly scene: ClusterScene }) {
  const lang = useLang();
  const ref = useRef<HTMLElement>(null);
  // Always a tab stop, because the text grows and shrinks while the cluster runs.
  const tabIndex = 0;
  const [downGuests, setDownGuests] = useState<readonly string[]>([]);
  const isShown = useIsShown(ref);
  const forecast = useForecast(scene, isShown ? downGuests : []);
  const description = useThrottledView(
    scene,
    () => import('./model/description.ts'),
    ({ describeCluster }, world) => describeCluster(world, lang, forecast),
    { dependencies: [lang, scene.runs.value, forecast], followsTime: true, isShown },
  );
  useEffect(() => setDownGuests(description?.downGuests ?? []), [description?.downGuests.join()]);
  useEffect(() => void scene.wake(), [scene]);
  return (
    <section
      class="pic-description"
      aria-label={workbenchTexts(lang)('description')}
      ref={ref}
      tabIndex={tabIndex}
    >
      <ul>
        {description?.sentences.map(({ key, tone, text }) => (
          <li key={key}>
            <StatusIcon tone={tone} /> {text}
          </li>
        ))}
      </ul>
      {description?.parts.map(({ name, states }) => (
        <p key={name}>
          <b>{name}:</b> {states.join('; ')}.
        </p>
      ))}
    </section>
  );
}
