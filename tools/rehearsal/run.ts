/** `npm run rehearsal`: how long the presenter's notes take to say, slide by slide; `-- en` for the English ones. */
import { isLang, ROOT_LANGUAGE } from '../../src/i18n/language.ts';
import { rehearsalReport } from '../content/rehearsal.ts';

const lang = process.argv.find(isLang) ?? ROOT_LANGUAGE;
console.log(rehearsalReport(lang).join('\n'));
