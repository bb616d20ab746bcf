/** Removes what forums, mail programs and ticket systems add to a line. */

const TAGS =
  /\[\/?(?:i?code|quote|b|i|u|color|font|size|spoiler|url|email)(?:=[^\]]{0,200})?\]|<\/?(?:pre|code|b|br ?\/?)>|`+|\*\*/gi;
/** Matches a link in Markdown, Jira or Slack, whose label is the original text. */
const LABELLED_LINK =
  /\[([^\]|[]{1,200})(?:\]\((?:mailto|https?):[^\s)]{0,300}\)|\|(?:mailto|https?):[^\s\]]{0,300}\])|<(?:mailto|https?):[^\s|>]{0,300}\|([^>]{0,200})>/g;
/** Matches the target that a mail program puts behind whatever it takes for an address. */
const LINK_TARGET = / ?<(?:mailto|https?|tel|file|sip|callto):[^<>]{0,300}>/g;
const ENTITIES: Readonly<Record<string, string>> = {
  '&lt;': '<',
  '&gt;': '>',
  '&amp;': '&',
  '&quot;': '"',
  '&#39;': "'",
};

/** Matches the start or the end of a code block. */
export const FENCE = /^\s*(?:(?:`{3,}|~{3,}) ?[\w-]*|(?:Code|Bash):|\{(?:code|noformat)(?::[^}]*)?\})\s*$/;
/** Matches the quoting of a mail, or the time with which a terminal's log begins each line. */
export const MARGIN =
  /^(?: {0,8}(?:(?:>|&gt;) {0,2}(?=>|&gt;)|(?:>|&gt;) ?){1,12}|\[(?:[\d./-]{8,10}[ T])?\d\d:\d\d:\d\d(?:[.,:]\d{1,6})?\] )/;

/** All markup contains one of these signs, and most lines have none. */
const MARKUP_SIGN = /[[<`*&‘’–]/;

export function withoutMarkup(line: string): string {
  if (!MARKUP_SIGN.test(line)) return line;
  return line
    .replace(TAGS, '')
    .replace(/&(?:lt|gt|amp|quot|#39);/g, (entity) => ENTITIES[entity] ?? entity)
    .replace(LABELLED_LINK, '$1$2')
    .replace(LINK_TARGET, '')
    .replace(/[‘’]/g, "'")
    .replace(/(?<= )–(?=[a-zA-Z])/g, '-');
}
