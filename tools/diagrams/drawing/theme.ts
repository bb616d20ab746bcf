/**
 * The Mermaid configuration. Mermaid needs fixed colours, but the site uses CSS variables (tokens) that change with
 * its theme. Each token therefore gets a unique stand-in colour, which is replaced by the token in the finished SVG.
 */
import type { MermaidConfig } from 'mermaid';

const TOKENS = [
  'ink',
  'text',
  'muted',
  'line',
  'line-strong',
  'paper',
  'panel',
  'sunken',
  'healthy',
  'degraded',
  'failed',
  'blocked',
  'fenced',
  'unknown',
  'accent',
  'healthy-ground',
  'degraded-ground',
  'failed-ground',
  'blocked-ground',
  'fenced-ground',
  'unknown-ground',
  'accent-ground',
  'data-sector',
  'parity-sector',
  'padding-sector',
] as const;

type Token = (typeof TOKENS)[number];

/** The status styles of the site's diagrams. Each is a class for nodes and edges. */
export const STATES = ['healthy', 'degraded', 'failed', 'blocked', 'fenced', 'unknown', 'accent'] as const;

/** `#0a0001`, `#0a0002` …: near black, so that nothing that Mermaid derives from them is mistaken for another one. */
function standIn(token: Token): string {
  return `#0a00${(TOKENS.indexOf(token) + 1).toString(16).padStart(2, '0')}`;
}

/** A stand-in as the browser computes it: `rgb(10, 0, 1)`. */
function rgbOf(token: Token): string {
  return `rgb(10, 0, ${TOKENS.indexOf(token) + 1})`;
}

/** Maps a stand-in's computed colour to its CSS variable. */
export const PAINTS: Readonly<Record<string, string>> = Object.fromEntries(
  TOKENS.map((token) => [rgbOf(token), `var(--${token})`]),
);

/** A border style for each state, so that colour is not the only cue. The icon at the node's corner is a third. */
const BORDERS: Readonly<Record<(typeof STATES)[number], string>> = {
  healthy: 'stroke-width:2px',
  degraded: 'stroke-width:2px;stroke-dasharray:9 4',
  failed: 'stroke-width:2.5px;stroke-dasharray:2 4',
  blocked: 'stroke-width:2px;stroke-dasharray:10 3 2 3',
  fenced: 'stroke-width:4px;stroke-dasharray:4 2',
  unknown: 'stroke-width:2px;stroke-dasharray:5 5',
  accent: 'stroke-width:3px',
};

function stateRules(state: (typeof STATES)[number]): string {
  const line = `stroke:${standIn(state)};${BORDERS[state]}`;
  const ground = standIn(`${state}-ground`);
  return `
    .node.${state} > :is(rect, polygon, circle, ellipse, path), .task[data-id^="${state}"], .rect[fill="${rgbOf(`${state}-ground`)}"] { ${line} }
    .node.${state} > :is(rect, polygon, circle, ellipse, path):not([fill="none"]), .task[data-id^="${state}"] { fill:${ground} }
    .edge.${state} > path:not(.marker) { ${line} }`;
}

/** Replaces the state in a sequence diagram's `rect healthy` with its colour, because Mermaid accepts only colours there. */
export function withPhaseColours(source: string): string {
  return STATES.reduce(
    (text, state) =>
      text.replace(new RegExp(`^(\\s*rect) ${state}\\s*$`, 'gm'), `$1 ${rgbOf(`${state}-ground`)}`),
    source,
  );
}

/**
 * What Mermaid has no theme variable for. The page on which the diagrams are drawn loads this sheet. Mermaid styles
 * its SVG with attributes, which any CSS rule overrides.
 */
export const STYLE_SHEET = `
  .today { display: none }
  text:not(.sequenceNumber) { font-size: 14px; fill: ${standIn('ink')} }
  .sectionTitle, .titleText, .cluster-label { font-weight: 700 }
  :is(.tick, .edgeLabel) text { font-size: 13px }
  .edgeLabel rect { stroke: none }
  line, .section { fill: none }
  .actor-line { stroke-width: 1px }
  .note, [class^="activation"] { stroke-width: 2px }
  :where(.edge-thickness-normal) { stroke-width: 1.75px }
  .marker[stroke="none"] { stroke: ${standIn('ink')}; stroke-width: 0.8px }
  .timeline-node :is(path, line), .legend rect { stroke: ${standIn('ink')} }
  .timeline-node path { fill: ${standIn('panel')}; stroke-width: 1.5px }
  ${STATES.map(stateRules).join('\n')}
`;

/** Colours of pie slices. They carry no status meaning; labels and borders distinguish the slices. */
const SLICES = ['accent-ground', 'sunken', 'panel', 'line'] as const;

/** Settings for all diagram types: the stand-in colours, and sizes that fit a phone. */
export const MERMAID_CONFIG: MermaidConfig = {
  startOnLoad: false,
  securityLevel: 'strict',
  theme: 'base',
  fontFamily: 'DejaVu Sans, Verdana, sans-serif',
  themeVariables: {
    fontSize: '14px',
    strokeWidth: 2,
    gridColor: standIn('line'),
    background: standIn('paper'),
    primaryColor: standIn('panel'),
    primaryTextColor: standIn('ink'),
    primaryBorderColor: standIn('ink'),
    secondaryColor: standIn('sunken'),
    secondaryTextColor: standIn('ink'),
    secondaryBorderColor: standIn('line-strong'),
    tertiaryColor: standIn('sunken'),
    tertiaryTextColor: standIn('ink'),
    tertiaryBorderColor: standIn('line-strong'),
    lineColor: standIn('ink'),
    textColor: standIn('ink'),
    mainBkg: standIn('panel'),
    nodeBorder: standIn('ink'),
    nodeTextColor: standIn('ink'),
    clusterBkg: standIn('sunken'),
    clusterBorder: standIn('line-strong'),
    titleColor: standIn('ink'),
    edgeLabelBackground: standIn('paper'),
    noteBkgColor: standIn('sunken'),
    noteBorderColor: standIn('line-strong'),
    noteTextColor: standIn('ink'),
    actorBkg: standIn('panel'),
    actorBorder: standIn('ink'),
    actorTextColor: standIn('ink'),
    actorLineColor: standIn('line-strong'),
    signalColor: standIn('ink'),
    signalTextColor: standIn('ink'),
    labelBoxBkgColor: standIn('sunken'),
    labelBoxBorderColor: standIn('line-strong'),
    labelTextColor: standIn('ink'),
    loopTextColor: standIn('ink'),
    activationBkgColor: standIn('accent-ground'),
    activationBorderColor: standIn('accent'),
    sequenceNumberColor: standIn('panel'),
    transitionColor: standIn('ink'),
    stateBkg: standIn('panel'),
    compositeBackground: standIn('paper'),
    compositeTitleBackground: standIn('sunken'),
    altBackground: standIn('sunken'),
    specialStateColor: standIn('ink'),
    pieStrokeColor: standIn('ink'),
    pieOuterStrokeColor: standIn('ink'),
    pieOpacity: '1',
    ...Object.fromEntries(SLICES.map((token, at) => [`pie${at + 1}`, standIn(token)])),
    pieSectionTextColor: standIn('ink'),
    ...Object.fromEntries([...'01234567'].map((at) => [`cScale${at}`, standIn('panel')])),
    ...Object.fromEntries([...'01234567'].map((at) => [`cScalePeer${at}`, standIn('ink')])),
    ...Object.fromEntries([...'01234567'].map((at) => [`cScaleLabel${at}`, standIn('ink')])),
    ...Object.fromEntries([...'01234567'].map((at) => [`cScaleInv${at}`, standIn('ink')])),
    xyChart: {
      backgroundColor: standIn('paper'),
      titleColor: standIn('ink'),
      xAxisLabelColor: standIn('ink'),
      xAxisTitleColor: standIn('ink'),
      xAxisTickColor: standIn('line-strong'),
      xAxisLineColor: standIn('line-strong'),
      yAxisLabelColor: standIn('ink'),
      yAxisTitleColor: standIn('ink'),
      yAxisTickColor: standIn('line-strong'),
      yAxisLineColor: standIn('line-strong'),
      plotColorPalette: [standIn('accent'), standIn('ink'), standIn('muted')].join(','),
    },
  },
  flowchart: {
    minNodeWidth: 28,
    nodeSpacing: 20,
    rankSpacing: 36,
    padding: 9,
    curve: 'basis',
    wrappingWidth: 240,
  },
  state: { minNodeWidth: 28, nodeSpacing: 20, rankSpacing: 34 },
  sequence: {
    useMaxWidth: true,
    diagramMarginX: 12,
    diagramMarginY: 6,
    width: 66,
    height: 40,
    actorMargin: 16,
    labelBoxWidth: 74,
    messageMargin: 34,
    boxMargin: 8,
    noteMargin: 8,
    mirrorActors: false,
    wrap: false,
    wrapPadding: 8,
    actorFontSize: 14,
    messageFontSize: 14,
    noteFontSize: 14,
  },
  gantt: {
    useWidth: 380,
    fontSize: 14,
    sectionFontSize: 14,
    barHeight: 26,
    barGap: 8,
    topPadding: 54,
    leftPadding: 62,
    rightPadding: 10,
  },
  xyChart: { width: 420, height: 280 },
  timeline: { padding: 20 },
};
