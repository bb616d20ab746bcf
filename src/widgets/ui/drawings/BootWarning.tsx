/** The warning that stands beside every command with which a disk enters or leaves a pool. */
import de from '#content/i18n/boot-warning.de.json' with { type: 'json' };
import en from '#content/i18n/boot-warning.en.json' with { type: 'json' };
import { textsFor } from '#i18n/texts.ts';
import { useLang } from '../frame/lang.ts';
import { pagePath } from '../frame/page-path.ts';
import { Status } from './StatusIcon.tsx';

export function BootWarning() {
  const lang = useLang();
  const text = textsFor(lang, { de, en });
  return (
    <p class="widget-note boot-warning">
      <Status tone="degraded">{text('title')}</Status> {text('text')}{' '}
      <a href={pagePath(lang, 'how-to/replace-boot-disk')}>{text('link')}</a>
    </p>
  );
}
