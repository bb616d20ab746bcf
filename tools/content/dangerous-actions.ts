/** Recognises the instructions in prose that can lose data or reset a node, and the scripts that play them. */

/** Each action, with the commands and faults that do the same. The vague ones have a pronoun as their object. */
const SCRIPTS = {
  'shut down a node': /@ fault (power|switch)-off|(# ?|systemctl |; |&& )(poweroff|halt|shutdown(?! -r))\b/,
  'shut something down': /@ fault power-off|\b(poweroff|shutdown|stopall)\b|--state stopped/,
  'reboot a node': /@ fault reset|(# ?|systemctl |; |&& )(reboot|shutdown -r)\b/,
  'restart a service': /systemctl (restart|stop)/,
  'restart something': /@ fault reset|\b(reboot|restart)\b/,
  'stop a guest': /(qm|pct) (stop|reset)\b/,
  'pull a cable': /@ fault (unplug|partition|cut-path)/,
  'pull a disk': /@ fault pull-disk|zpool replace/,
  'wipe a disk': /\b(wipefs|wipedisk|sgdisk|blkdiscard|labelclear|mkfs|proxmox-boot-tool format)\b/,
  'delete data': /(?<![\w-])(rm|destroy|-*delete|delnode|delsnapshot|remove|detach|rollback|pvesm free)\b/,
} as const;

type Action = keyof typeof SCRIPTS;

export const isAction = (name: string): name is Action => Object.hasOwn(SCRIPTS, name);
export const playsAction = (script: string, action: Action): boolean => SCRIPTS[action].test(script);

/** `\w` and `\b` do not know umlauts. */
const LETTER = String.raw`[\wäöüÄÖÜß-]`;
const whole = (pattern: string): string => `(?<!${LETTER})(?:${pattern})(?!${LETTER})`;
const words = (...patterns: string[]): RegExp => new RegExp(whole(patterns.join('|')), 'i');
const upTo = (count: number): string => `(?: (?!Sie )[^\\s,:;]+){0,${count}}?`;

const NODE = String.raw`(?:\w+-)?(?:nodes?|knoten|servers?|hosts?)|(?<!virtual )machines?|rechner|pmx\d|qdevice|switch(?:es)?|nas`;
const GUEST = String.raw`guests?|(?:\w+-)?vms?|containers?|virtual machines?|gast|gäste`;
const DISK = String.raw`(?:\w+-)?(?:disks?|ssds?)|drives?|\w*platten?|laufwerke?|datenträger|serial number|seriennummer`;
const POWER = String.raw`the plug|power|strom\w*|netzteile?|(?:netz)?stecker`;
const CABLE = String.raw`cables?|\S*kabel|(?<!nach )links?|network|netz(?:werk)?|lan`;
const SERVICE = String.raw`corosync|services?|daemon|file system|CODE|\S*dienste?|\S*dateisystem|pve\S+`;
/** “Remove” also serves for settings, so it counts only with something that holds data or a vote. */
const DATA = String.raw`${DISK}|${GUEST}|nodes?|knoten|qdevice|volumes?|pools?|datasets?|vdevs?|snapshots?|replicas?|replikate?|backups?|osds?|\S*jobs?`;

const IS = {
  node: words(NODE),
  nodeOrAll: words(NODE, 'cluster', 'everything', 'alles'),
  guest: words(GUEST),
  disk: words(DISK),
  power: words(POWER),
  service: words(SERVICE),
};

/** Where something is, or whose it is: “on each node” and “the node’s” do not name the object. */
const NO_OBJECT = new RegExp(
  `${whole(`(?:on|of|from|in|at|auf|von|aus|des|eines|dieses|im|am)(?: \\S+){0,2}? (?:${NODE}|${GUEST})s?(?: host)?`)}|\\S+['’]s\\b`,
  'gi',
);

/** A guest that shuts down or reboots in good order loses nothing. */
function shutDown(object: string): Action | undefined {
  if (IS.nodeOrAll.test(object)) return 'shut down a node';
  return IS.guest.test(object) ? undefined : 'shut something down';
}

function restarted(object: string): Action | undefined {
  if (IS.node.test(object)) return 'reboot a node';
  if (IS.service.test(object)) return 'restart a service';
  return IS.guest.test(object) ? undefined : 'restart something';
}

function pulled(object: string): Action {
  if (IS.power.test(object)) return 'shut down a node';
  return IS.disk.test(object) ? 'pull a disk' : 'pull a cable';
}

interface Verb {
  /** English verbs, with their particles. */
  readonly en?: string;
  /** German verbs in the infinitive. A bar follows a particle that the imperative puts last. */
  readonly de?: readonly string[];
  /** The web interface's buttons in both languages. */
  readonly buttons?: string;
  /** What the object must be for a verb with other meanings to count. */
  readonly needs?: RegExp;
  readonly action: Action | ((object: string) => Action | undefined);
}

const VERBS: readonly Verb[] = [
  {
    en: `(?:shut|power)${upTo(6)} (?:down|off)|switch (?:it|them) off|halt`,
    de: ['herunter|fahren', 'runter|fahren'],
    buttons: 'Shutdown|Herunterfahren',
    action: shutDown,
  },
  {
    en: `(?:switch|turn)(?! (?:it )?on)${upTo(5)} off`,
    de: ['aus|schalten', 'ab|schalten'],
    needs: words(NODE, 'ihn'),
    action: shutDown,
  },
  {
    en: 'cut|kill',
    de: ['kappen', 'unterbrechen', 'weg|nehmen', 'ab|schalten', 'aus|schalten', 'ab|stellen'],
    needs: IS.power,
    action: 'shut down a node',
  },
  {
    en: 'reboot|restart|power-cycle',
    de: ['neu|starten', 'neu|booten', 'rebooten'],
    buttons: 'Reboot|Neustart',
    action: restarted,
  },
  { en: 'reset|hard-reset', de: ['zurück|setzen', 'resetten'], needs: IS.node, action: 'reboot a node' },
  { en: 'force-stop', buttons: 'Stop|Stopp', action: 'stop a guest' },
  { en: 'pull|unplug|disconnect|yank', de: ['aus|stecken', 'ab|stecken', 'heraus|ziehen'], action: pulled },
  { en: 'cut', de: ['ziehen', 'abziehen', 'trennen'], needs: words(DISK, POWER, CABLE), action: pulled },
  {
    en: `swap|replace|take${upTo(3)} out`,
    de: ['tauschen', 'austauschen', 'ersetzen', 'wechseln', 'aus|bauen', 'entnehmen'],
    needs: new RegExp(`^(?: ?\\S+){0,4} ${whole(DISK)}`, 'i'),
    action: 'pull a disk',
  },
  {
    en: 'wipe|erase|format|reformat|reinstall',
    de: ['formatieren', 'neu|installieren'],
    buttons: 'Wipe Disk|Disk formatieren',
    action: 'wipe a disk',
  },
  {
    en: `delete|destroy|purge|roll${upTo(4)} back`,
    de: ['löschen', 'zerstören', 'vernichten', 'zurück|rollen'],
    buttons: 'Destroy|Zerstören|Rollback',
    // German says „löschen“ for wiping too.
    action: (object) => (object.includes('Disk formatieren') ? undefined : 'delete data'),
  },
  {
    en: 'remove',
    de: ['entfernen'],
    buttons: 'Remove|Entfernen',
    needs: words(DATA),
    action: (object) => (object.includes('Haken') ? undefined : 'delete data'),
  },
];

/** What stands before an English instruction: the start of a clause, or a phrase such as “you have to”. */
const LEAD_IN = String.raw`(?:^|[,:;(–] ?|\b(?:and|or|you (?:(?:will|may|then|also) )?(?:must|should|can|may|will|have to|need to)|(?:remember|sure|safer|best|better|time) to) )(?:(?:please|first|also|just|now|then|so|but|instead|otherwise|next|later|afterwards|after that|in th(?:at|is) case|always|\w+ly) )*`;
/** Before these, the word is a noun, or the instruction is a prohibition. */
const NO_INSTRUCTION = String.raw`(?![\w’'-]| (?:of|is|are|was|takes|itself|themselves|by itself|no|nothing|neither)\b)`;

/** Matches the imperative („fahren Sie … herunter“) and the infinitive („müssen Sie … herunterfahren“). */
function german(verb: string): string {
  const [stem = '', particle] = verb.split('|').reverse();
  const end = String.raw`(?=\s*(?:[.,:;!?()–]|$)| (?:und|oder) )`;
  const first = `[${stem.charAt(0)}${stem.charAt(0).toUpperCase()}]${stem.slice(1)} Sie`;
  const imperative = particle ? `${first}(?: (?!Sie )[^\\s:;]+){0,14}? ${particle}${end}` : first;
  const modal = '(?:müssen|sollten|können)';
  const infinitive = `${particle ? `${particle} ?` : ''}${stem}`;
  return whole(`${imperative}|(?:${modal} Sie|Sie ${modal})${upTo(10)} ${infinitive}${end}`);
}

const PATTERNS = VERBS.map(({ en, de, buttons, ...verb }) => ({
  ...verb,
  inWords: [
    ...(en ? [new RegExp(`\\b(?=${en})(?<=${LEAD_IN})(?:${en})${NO_INSTRUCTION}`, 'gi')] : []),
    ...(de ? [new RegExp(de.map(german).join('|'), 'g')] : []),
  ],
  asClick: buttons ? new RegExp(`(?:[“„]|→ )(?:${buttons})(?:[”“.,]|$)`) : undefined,
}));

/** An English prohibition reaches to the end of its clause. A German one may stand anywhere in it. */
const PROHIBITION = /\b(?:do not|don[’']t|never|must not)\b(?:[^,;:]|, or )*/gi;
const NEGATION = words(String.raw`nicht(?! mehr)|nichts|nie|niemals|kein\w*|weder`);
/** An “and” ends the object, unless another object follows. */
const END_OF_OBJECT =
  /(?:,(?! and )|[:;(]| (?:and|or|und|oder) (?!(?:then |dann |danach )?(?:the|its|de[nr]|die|das) )).*/;

/** The verb's first word is left out, because “switch” and “power” are nouns too. */
function objectOf(text: string, { 0: verb, index }: RegExpExecArray): string {
  return verb.replace(/^\S+/, '') + text.slice(index + verb.length).replace(END_OF_OBJECT, '');
}

function actionsInSentence(sentence: string): readonly Action[] {
  const text = sentence.replace(PROHIBITION, '').replace(/ \(CODE\)/g, '');
  const found = PATTERNS.flatMap(({ inWords, asClick, needs, action }) => {
    // `matchAll` copies its pattern, which takes far longer than a search.
    const objects = inWords
      .filter((pattern) => text.search(pattern) >= 0)
      .flatMap((pattern) => [...text.matchAll(pattern)].map((one) => objectOf(text, one)))
      .filter((object) => !NEGATION.test(object));
    const isClicked = text.split(',').some((clause) => asClick?.test(clause) && !NEGATION.test(clause));
    // A button's object may stand anywhere in the sentence.
    return [...objects, ...(isClicked ? [text.replace(/\b(on|auf) /gi, '')] : [])]
      .map((object) => object.replace(NO_OBJECT, ''))
      .filter((object) => needs?.test(object) ?? true)
      .flatMap((object) => (typeof action === 'string' ? action : (action(object) ?? [])));
  });
  return [...new Set(found)];
}

/** The dangerous instructions in Markdown or plain text, in English or German. Buttons stand in quotes or after `→`. */
export function actionsIn(text: string): readonly { readonly action: Action; readonly sentence: string }[] {
  return text
    .replace(/`[^`]*`/g, 'CODE')
    .replace(/\*\*|\[|\]\([^)]*\)/g, '')
    .split(/(?<=[.!?])\s+|\n/)
    .map((sentence) => sentence.trim())
    .flatMap((sentence) => actionsInSentence(sentence).map((action) => ({ action, sentence })));
}
