/** The result of the removal check: the command, whether it is allowed, zpool's error message and an explanation. */

import type { Verdict } from '../../../../course/models/remove-check/model.ts';
import { poolName } from '../../../../course/models/remove-check/sample-pool.ts';
import type { Lang } from '../../../../i18n/language.ts';
import { reasonText } from '../../../../shell/programs/zpool/refusal-text.ts';
import { BootWarning } from '../../../ui/drawings/BootWarning.tsx';
import { Status } from '../../../ui/drawings/StatusIcon.tsx';
import { Verdict as Box, ProgramOutput } from '../../../ui/drawings/Verdict.tsx';
import { removeTexts } from './texts.ts';
import { verdictSentence } from './verdict-text.ts';

interface Props {
  readonly lang: Lang;
  readonly name: string;
  readonly verdict: Verdict;
}

export function VerdictBox({ lang, name, verdict }: Props) {
  const text = removeTexts(lang);
  return (
    <Box tone={verdict.isAllowed ? 'healthy' : 'failed'} label={text('verdict')}>
      <p>
        <code>{`zpool remove ${poolName} ${name}`}</code>
      </p>
      <p>
        <Status>{text(verdict.isAllowed ? 'yes' : 'no')}</Status>
      </p>
      {verdict.isAllowed ? null : (
        <ProgramOutput lines={[`cannot remove ${name}: ${reasonText(verdict.refusal)}`]} />
      )}
      <p>{verdictSentence(lang, verdict)}</p>
      {verdict.isAllowed || verdict.isMirrorMember || verdict.isUnprotected ? (
        <BootWarning lang={lang} />
      ) : null}
    </Box>
  );
}
