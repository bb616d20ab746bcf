/**
 * Shows a share link that has a file encoded in it. Warns if learners may be unable to open it, because the host is
 * local or the link is too long.
 */
import de from '#content/i18n/share-link.de.json' with { type: 'json' };
import en from '#content/i18n/share-link.en.json' with { type: 'json' };
import { SAFE_LINK_LENGTH } from '#course/files/packed.ts';
import { textsFor } from '#i18n/texts.ts';
import { LinkButton } from '../controls/Button.tsx';
import { CopyButton } from '../frame/CopyButton.tsx';
import { useLang } from '../frame/lang.ts';
import { pagePath } from '../frame/page-path.ts';
import { publicAddress, reachOf } from '../frame/public-address.ts';
import './share-link.css';

interface Props {
  /** The link's path on this site, without the origin. */
  readonly path: string;
}

export function ShareLink({ path }: Props) {
  const lang = useLang();
  const text = textsFor(lang, { de, en });
  const link = publicAddress(path);
  const reach = reachOf(link);
  return (
    <div class="share-link">
      <label class="field">
        <span class="field-label">{text('link')}</span>
        <input class="input" readOnly value={link} onFocus={({ currentTarget }) => currentTarget.select()} />
      </label>
      <div class="button-row">
        <CopyButton
          label={text('copy')}
          copied={text('copied')}
          refused={text('copyRefused')}
          content={async () => link}
        />
        <LinkButton href={path}>{text('try')}</LinkButton>
      </div>
      {reach !== 'anyone' && (
        <p>
          {text(`reach.${reach}`)} <a href={pagePath(lang, 'presenter')}>{text('setAddress')}</a>
        </p>
      )}
      {link.length > SAFE_LINK_LENGTH && <p>{text('long', { count: link.length.toLocaleString(lang) })}</p>}
    </div>
  );
}
