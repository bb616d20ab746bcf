/** The primary button at the end of an activity. It names the learner's next step. */
import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { LearningPath } from '#course/progress/learning-path.ts';
import type { Lang } from '#i18n/language.ts';
import { LinkButton } from '../../ui/controls/Button.tsx';
import { useLang } from '../../ui/frame/lang.ts';
import { pagePath } from '../../ui/frame/page-path.ts';
import { useProgress } from '../../ui/progress/useProgress.ts';
import { type LabOrigin, linkAfterActivity, pathInPackage } from './next-link.ts';
import { pathTexts } from './path-texts.ts';

interface Props {
  readonly from?: LabOrigin | undefined;
  /** The learning path, if the page already has it. Otherwise it is downloaded. */
  readonly path?: LearningPath;
  /** Offers the step as a plain link, for leaving an activity at its start. */
  readonly isSkip?: boolean;
  readonly isPrimary?: boolean;
}

async function loadPath(lang: Lang): Promise<LearningPath> {
  const url = `${pagePath(lang, '')}outline.json`;
  const response = await fetch(url);
  if (!response.ok) throw new Error(`${url}: HTTP ${response.status}`);
  const outline: { readonly path: LearningPath } = await response.json();
  return outline.path;
}

/**
 * Links to the learner's next step. Until the learning path has loaded, or if that fails, it links to the course
 * page, which names the same step.
 */
export function NextStepButton({ from, path: known, isSkip, isPrimary = true }: Props): JSX.Element {
  const lang = useLang();
  const { record, isLoaded } = useProgress();
  const [path, setPath] = useState(known);
  useEffect(() => {
    if (!known) loadPath(lang).then(setPath, () => setPath(undefined));
  }, [lang]);
  const { href, label } = path
    ? linkAfterActivity(lang, record, pathInPackage(path), isLoaded ? location.pathname : '', from, isSkip)
    : { href: pagePath(lang, 'course'), label: pathTexts(lang)('unknown') };
  if (isSkip) return <a href={href}>{label}</a>;
  return (
    <LinkButton isPrimary={isPrimary} href={href} data-control="next-step">
      {label}
    </LinkButton>
  );
}
