/** Shows why `zpool create` would reject this pool: a localised explanation and zpool's own message. */

import type { Design } from '#course/models/pool-setup/design.ts';
import type { Problems, VdevProblem } from '#course/models/pool-setup/problems.ts';
import { overridableText, specErrorText } from '#shell/programs/zpool/spec-text.ts';
import { ProgramOutput, Status, useLang, Verdict } from '../../../authoring.ts';
import { refusalText, replicationSentence } from './refusal-text.ts';
import { capacityTexts } from './texts.ts';

interface Props {
  readonly design: Design;
  readonly problems: Problems;
}

export function Refusals({ design, problems }: Props) {
  const lang = useLang();
  const text = capacityTexts(lang);
  const { impossible, overridable } = problems;
  if (impossible.length > 0) {
    return (
      <Verdict tone="failed">
        {[...new Set(impossible.map(({ refusal }) => refusalText(lang, refusal)))].map((sentence) => (
          <p key={sentence}>{sentence}</p>
        ))}
        <ProgramOutput lines={impossible.flatMap(zpoolErrorLines).slice(0, 1)} />
      </Verdict>
    );
  }
  if (overridable.length === 0) return null;
  return (
    <Verdict tone="degraded">
      <p>
        <Status>{text(design.isForced ? 'overriddenTitle' : 'refusedTitle')}</Status>
      </p>
      <ul>
        {[...new Set(overridable.map((refusal) => replicationSentence(lang, refusal)))].map((sentence) => (
          <li key={sentence}>{sentence}</li>
        ))}
      </ul>
      {design.isForced ? null : <ProgramOutput lines={[overridableText(overridable)]} />}
    </Verdict>
  );
}

function zpoolErrorLines({ refusal }: VdevProblem): readonly string[] {
  switch (refusal.rule) {
    case 'add.version':
    case 'special.version':
    case 'attach.expansion-unknown':
    case 'attach.not-attachable':
    case 'detach.not-mirrored':
    case 'remove.version':
    case 'remove.last':
    case 'remove.raidz-present':
    case 'remove.ashift-differs':
      return [];
    default:
      return [specErrorText(refusal)];
  }
}
