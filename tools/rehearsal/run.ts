/** `npm run rehearsal`: prints the estimated speaking time of each slide's notes. Add `-- en` for the English notes. */
import { isLang, ROOT_LANGUAGE } from '#i18n/language.ts';
import { rehearsalReport } from '../content/rehearsal.ts';

const lang = process.argv.find(isLang) ?? ROOT_LANGUAGE;
console.log(rehearsalReport(lang).join('\n'));
