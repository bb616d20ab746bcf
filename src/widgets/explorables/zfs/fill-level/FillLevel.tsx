/** Shows how a ZFS pool fills up metaslab by metaslab, and how much space deleting frees. */
import { useMemo, useState } from 'preact/hooks';
import {
  Disclosure,
  LinkedFrame,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import { terminalLink } from '../../../workbench/scene/zfs-sandbox-link.ts';
import { Controls } from './Controls.tsx';
import { fillStart } from './terminal-start.ts';
import './fill-level.css';
import { fillView, runOf } from '#course/models/fill-level/model.ts';
import { bestFitOutcome } from './guess.ts';
import { Headline } from './Headline.tsx';
import { LevelBar } from './LevelBar.tsx';
import { Listings } from './Listings.tsx';
import { MetaslabMap } from './MetaslabMap.tsx';
import { OneMetaslab } from './OneMetaslab.tsx';
import { fillCodec } from './settings.ts';
import { summaryText } from './summary.ts';
import { fillTexts } from './texts.ts';

function FillLevel({ id = 'fill-level' }: { readonly id?: string }) {
  const lang = useLang();
  const text = fillTexts(lang);
  const codec = fillCodec(id);
  const linked = useLinkedSettings({ ...codec, opening: codec.initial });
  const { settings } = linked;
  const { files, seed, search } = settings;
  const run = useMemo(() => runOf({ files, seed, search }), [files, seed, search]);
  const view = useMemo(() => fillView(run, settings), [run, settings]);
  const [selectedMetaslab, choose] = useState<number>();
  const chosen = selectedMetaslab ?? view.active;
  return (
    <LinkedFrame
      linked={linked}
      text={text}
      guess={{
        options: { none: text('guess.none'), some: text('guess.some'), most: text('guess.most') },
        outcome: bestFitOutcome(settings, run),
      }}
      isCompact
      headline={<Headline view={view} />}
      stageClass="widget-stack widget-fills-slide fl"
      controls={<Controls linked={linked} />}
      details={
        <Disclosure title={text('one')}>
          <OneMetaslab id={id} view={view} chosen={chosen} choose={choose} />
        </Disclosure>
      }
      summary={summaryText(lang, view)}
      onReset={() => choose(undefined)}
      terminal={terminalLink(lang, fillStart)}
    >
      <LevelBar view={view} />
      <MetaslabMap view={view} chosen={chosen} />
      <Listings view={view} />
    </LinkedFrame>
  );
}

export default withErrorBoundary(FillLevel);
