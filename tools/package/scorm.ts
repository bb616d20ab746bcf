/**
 * Builds the files of a SCORM 1.2 package for a learning management system (LMS), in one language, for the course, the
 * short course or one module.
 */

import { PASS_PERCENT } from '#course/progress/progress.ts';
import { type Lang, languageFolder, splitLanguage } from '#i18n/language.ts';
import { bundleScript } from '#site/build/bundle-script.ts';
import { withPolicy } from '#site/build/csp.ts';
import { BASE_PLACEHOLDER } from '#site/build/placeholder.ts';
import { escapeMarkup, rewriteSite, withOperatorLinks } from '#site/build/portable.ts';
import type { HostingSettings } from '#site/build/settings.ts';
import { filesOfLanguage, type SiteFiles } from '#site/build/site-files.ts';
import { COURSE, type CourseModule, lessonSlug, SHORT_COURSE_LESSONS } from '#site/course/course-map.ts';
import { moduleOutline } from '#site/course/progress-outline.ts';
import { hostingTexts } from '#site/hosting-texts.ts';
import { COMPLETION_RULES, type Course } from '#site/lms/result.ts';
import manifest from '../../package.json' with { type: 'json' };
import { withRelativeLinks } from './relative-links.ts';

const LAUNCH_PAGE = 'launch.html';
const OFFLINE_FILE = /^(offline\/|manifest\.webmanifest|icon-)/;

/** Links to the other language and to the offline copy. */
const WEB_ONLY_LINK = /<link rel="manifest"[^>]*>|<a [^>]*(?:hreflang=|data-web-only)[^>]*>[\s\S]*?<\/a>/g;

const PAGE_HEAD = `<script src="${BASE_PLACEHOLDER}/lms/page.js"></script><style>
[data-web-only],.prep-check:has(.offline-copy){display:none!important}
.lms-notice{padding:.75rem 1.5rem;background:var(--degraded-ground);color:var(--ink)}
</style>`;

export interface ScormOptions {
  /**
   * The package id. Together with the language, it identifies the package in the manifest and in the learner's
   * browser storage.
   */
  readonly id: string;
  readonly completion: Course['completion'];
}

/** Checks the values of `--id` and `--completion`. */
export function scormOptions(given: { readonly id?: string; readonly completion?: string }): ScormOptions {
  const { id, completion: rule = 'exam' } = given;
  const completion = COMPLETION_RULES.find((known) => known === rule);
  if (!completion)
    throw new Error(`--completion must be one of ${COMPLETION_RULES.join(', ')}, not '${rule}'.`);
  if (id === undefined)
    throw new Error(
      '--id is required, because it keeps the results of different courses apart.\n' +
        'For a new course, choose a name of its own, as in: npm run package -- --id admins-2027\n' +
        "To replace a package that was built without --id, pass --id quorate, which keeps the learners' work.",
    );
  if (!/^[a-z][\w.-]{0,63}$/i.test(id))
    throw new Error(
      `--id must be a letter followed by up to 63 letters, digits, '.', '-' or '_', not '${id}'.`,
    );
  return { id, completion };
}

/** The modules that `--module` names, by ID (`M7`), number or folder. */
export function namedModules(names: readonly string[]): readonly CourseModule[] {
  const found = names
    .flatMap((name) => name.split(','))
    .map((given) => {
      const name = given
        .trim()
        .toLowerCase()
        .replace(/^m?0*(?=\d+$)/, 'm');
      const module = COURSE.find(({ id, slug }) => name === id.toLowerCase() || name === slug);
      if (!module)
        throw new Error(`--module must be ${COURSE[0]?.id} to ${COURSE.at(-1)?.id}, not '${given}'.`);
      return module;
    });
  return COURSE.filter((module) => found.includes(module));
}

interface Package extends ScormOptions {
  readonly lang: Lang;
  /** The module that the package covers. If absent, it covers the whole course. */
  readonly module?: CourseModule | undefined;
}

function titleOf({ lang, module, completion }: Package): string {
  const text = hostingTexts(lang);
  return escapeMarkup(
    module
      ? text('lms.moduleTitle', { number: module.id.slice(1), title: module.title[lang] })
      : text(completion === 'short-course' ? 'lms.shortCourseTitle' : 'lms.title'),
  );
}

function courseOf({ completion, module }: Package): Course {
  if (completion === 'short-course')
    return { completion, lessons: [SHORT_COURSE_LESSONS.map(({ id }) => ({ id }))] };
  const lessons = (module ? [module] : COURSE).map((one) =>
    one.lessons.map(({ id, added }) => ({ id, added })),
  );
  return { completion, lessons, module: module && moduleOutline(module) };
}

/**
 * The short course's rule, and the notice that takes its place when the quiz is passed but lessons are unread. The
 * launch page's script fills in the count and shows the link to the first of them.
 */
function shortCourseBanner(lang: Lang): string {
  const text = hostingTexts(lang);
  const total = SHORT_COURSE_LESSONS.length;
  const links = COURSE.flatMap((module) =>
    module.lessons
      .filter(({ core }) => core)
      .map((lesson) => {
        const href = `${languageFolder(lang)}${lessonSlug(module, lesson)}/index.html`;
        return `<a href="${href}" target="quorate-course" data-lesson="${lesson.id}" hidden>${escapeMarkup(lesson.title[lang])}</a>`;
      }),
  );
  const unread = escapeMarkup(text('lms.unread', { done: '[done]', total })).replace(
    '[done]',
    '<span></span>',
  );
  return `<div class="notice" id="unread" role="alert" hidden><p>${unread} ${links.join('')}</p></div>
<div class="rule">${escapeMarkup(text('lms.shortCourseRule', { total, percent: PASS_PERCENT }))}</div>`;
}

/** A banner that explains how the short course's or a module's package is scored, because every package contains the whole site. */
function scoringBanner({ lang, module, completion }: Package): string {
  if (completion === 'short-course') return shortCourseBanner(lang);
  if (!module) return '';
  const hasLabs = moduleOutline(module).lessons.some(({ labs }) => labs.length > 0);
  const values = { number: module.id.slice(1), percent: PASS_PERCENT };
  const text = hostingTexts(lang);
  const rules = [text(hasLabs ? 'lms.moduleRule' : 'lms.moduleQuizRule', values)];
  if (completion === 'reading') rules.push(text('lms.readingRule'));
  return `<div class="rule">${escapeMarkup(rules.join(' '))}</div>`;
}

/**
 * The launch page's warnings and their buttons: the LMS refuses to save (`unsaved`), has not confirmed a save
 * (`unconfirmed`) or gives no credit (`noCredit`), the browser cannot save (`notKept`), or neither of them has saved
 * (`nowhere`); `afresh` says that earlier work does not count. Those about a failed save in the LMS cannot be dismissed.
 */
const NOTICES = [
  ['unsaved', ['export']],
  ['unconfirmed', ['export']],
  ['nowhere', ['export']],
  ['afresh', ['exportEarlier', 'dismiss']],
  ['noCredit', ['dismiss']],
  ['notKept', ['export', 'dismiss']],
] as const;

function launchPage(pages: readonly string[], scorm: Package): string {
  const { id, lang, module, completion } = scorm;
  const text = hostingTexts(lang);
  const notices = NOTICES.map(([notice, names]) => {
    const buttons = names.map(
      (name) => `<button name="${name}">${escapeMarkup(text(`lms.${name}`))}</button>`,
    );
    const message = escapeMarkup(text(`lms.${notice}`));
    return `<div class="notice" id="${notice}" role="alert" hidden><p>${message}</p>${buttons.join('')}</div>`;
  });
  const start = completion === 'short-course' ? 'course' : module?.slug;
  const home = `${languageFolder(lang)}${start ? `${start}/` : ''}index.html`;
  return withPolicy(`<!doctype html>
<html lang="${lang}"><head><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>${titleOf(scorm)}</title><link rel="icon" href="favicon.svg">
<style>
body{display:flex;flex-direction:column;height:100dvh;margin:0;font:.9375rem/1.4 system-ui,sans-serif}
iframe{flex:1;min-height:0;border:0}
.notice:not([hidden]){display:flex;flex-wrap:wrap;align-items:center;gap:.4rem .75rem;padding:.5rem 1.25rem;border-bottom:1px solid #865000;background:#fbf0dc;color:#141b24}
.rule{padding:.25rem 1.25rem;background:#e8eef7;color:#141b24;font-size:.875rem}
#unread:not([hidden])+.rule{display:none}
a{color:inherit}
p{flex:1 1 20rem;margin:0}
button{padding:.3rem .9rem;border:1px solid;border-radius:.4rem;background:none;color:inherit;font:inherit;cursor:pointer}
@media (prefers-color-scheme:dark){.rule{background:#1b2636;color:#f2f5f9}.notice:not([hidden]){background:#2b210d;color:#f2f5f9}}
</style></head>
<body data-package-id="${id}-${lang}" data-course="${escapeMarkup(JSON.stringify(courseOf(scorm)))}" data-home="${home}" data-pages="${pages.join(' ')}">
${notices.join('\n')}${scoringBanner(scorm)}
<script src="lms/launch.js"></script>
</body></html>
`);
}

function scormManifest(paths: readonly string[], scorm: Package): string {
  const { id, lang, module } = scorm;
  const title = `<title>${titleOf(scorm)}</title>`;
  return `<?xml version="1.0" encoding="UTF-8"?>
<manifest identifier="${id}-${lang}${module ? `-${module.id}` : ''}" version="${manifest.version}"
  xmlns="http://www.imsproject.org/xsd/imscp_rootv1p1p2" xmlns:adlcp="http://www.adlnet.org/xsd/adlcp_rootv1p2">
  <metadata><schema>ADL SCORM</schema><schemaversion>1.2</schemaversion></metadata>
  <organizations default="course">
    <organization identifier="course">
      ${title}
      <item identifier="item" identifierref="site">${title}</item>
    </organization>
  </organizations>
  <resources>
    <resource identifier="site" type="webcontent" adlcp:scormtype="sco" href="${LAUNCH_PAGE}">
${paths.map((path) => `      <file href="${escapeMarkup(encodeURI(path))}"/>`).join('\n')}
    </resource>
  </resources>
</manifest>
`;
}

/**
 * Returns the files that all packages of one language share. `portable` is the site built with a placeholder as its
 * base path.
 */
export async function scormSite(
  portable: SiteFiles,
  lang: Lang,
  settings: HostingSettings,
): Promise<SiteFiles> {
  const script = (name: string) =>
    bundleScript(new URL(`../../src/site/lms/${name}.ts`, import.meta.url), BASE_PLACEHOLDER);
  const course = [...filesOfLanguage(portable, lang)].filter(
    ([path]) => !OFFLINE_FILE.test(splitLanguage(path).rest),
  );
  const site = new Map([...course, ['lms/launch.js', await script('launch')]]);
  const files = new Map(
    rewriteSite(site, (text, path) => {
      if (!path.endsWith('.html')) return withRelativeLinks(text, path);
      const page = withOperatorLinks(text, settings)
        .replace(WEB_ONLY_LINK, '')
        .replace('</title>', `</title>${PAGE_HEAD}`);
      return withRelativeLinks(page, path);
    }),
  );
  // Add this script after the rewrite, because it must keep the base path placeholder.
  return files.set('lms/page.js', await script('page'));
}

export function scormPackage(site: SiteFiles, scorm: Package): SiteFiles {
  const pages = [...site.keys()].filter((path) => path.endsWith('.html'));
  const files = new Map(site).set(LAUNCH_PAGE, Buffer.from(launchPage(pages, scorm)));
  return files.set('imsmanifest.xml', Buffer.from(scormManifest([...files.keys()], scorm)));
}
