/** Injects one fault into three storage stacks and shows how far the bad data gets. */
import de from '#content/i18n/storage-layers.de.json' with { type: 'json' };
import en from '#content/i18n/storage-layers.en.json' with { type: 'json' };
import {
  FAULTS,
  type Fault,
  LAYERS,
  type Layer,
  ORIGINS,
  STACKS,
  type Stack,
  type Trace,
  traceFault,
} from '#course/models/architecture/storage-layers.ts';
import {
  LinkedFrame,
  oneOf,
  type SettingsCodec,
  StatusIcon,
  textsFor,
  useLang,
  useLinkedSettings,
  withErrorBoundary,
} from '../../../authoring.ts';
import './storage-layers.css';

const RESULT_TONES = { correct: 'healthy', impossible: 'healthy', readError: 'degraded', corrupt: 'failed' };
const MARK_TONES = { detected: 'healthy', origin: 'failed', passed: 'degraded' };

const HEALTHY: Trace = { result: 'correct', passed: [] };

/** Classifies a layer: it `detected` the fault, is the fault's `origin`, or `passed` the bad data on. */
function markOf({ detectedBy, passed, result }: Trace, origin: Layer | undefined, layer: Layer) {
  if (layer === detectedBy) return 'detected';
  if (layer === origin && result !== 'impossible') return 'origin';
  return passed.includes(layer) ? 'passed' : undefined;
}

function nameOf(stack: Stack, layer: Layer) {
  if (layer === 'fileSystem' && stack !== 'ext4') return 'zfs';
  return layer === 'controller' && stack === 'zfsHba' ? 'hba' : layer;
}

type Selection = Fault | 'none';

/** Encodes the selected fault in the URL. */
export const codec: SettingsCodec<Selection> = {
  id: 'storage-layers',
  initial: 'lostWrite',
  opening: 'none',
  encode: (fault) => ({ fault }),
  decode: ({ fault }) => oneOf([...FAULTS, 'none']).read(fault ?? codec.initial),
};

/** The answer to the prediction question: the number of stacks that return correct data after a lost write. */
export const layersOutcome = (fault: Selection) =>
  fault === 'lostWrite'
    ? String(STACKS.filter((stack) => traceFault(stack, fault).result === 'correct').length)
    : undefined;

function Column({ stack, fault }: { readonly stack: Stack; readonly fault: Selection }) {
  const text = textsFor(useLang(), { de, en });
  const trace = fault === 'none' ? HEALTHY : traceFault(stack, fault);
  const origin = fault === 'none' ? undefined : ORIGINS[fault];
  const layers = LAYERS.filter((layer) => stack === 'ext4' || layer !== 'volumes');
  return (
    <div class="sy-stack">
      <p class="sy-head" data-tone={RESULT_TONES[trace.result]}>
        <span>{text(`stack.${stack}`)}</span>
        <b>
          <StatusIcon /> {text(`result.${trace.result}`)}
        </b>
      </p>
      {layers.map((layer) => {
        const mark = markOf(trace, origin, layer);
        const name = nameOf(stack, layer);
        const distance = Math.abs(LAYERS.indexOf(layer) - LAYERS.indexOf(origin ?? layer));
        return (
          <p
            key={layer}
            class="sy-layer"
            data-layer={name}
            data-tone={mark && MARK_TONES[mark]}
            style={{ '--distance': distance }}
          >
            <span>{text(`layer.${name}`)}</span>
            {mark && (
              <b>
                <StatusIcon /> {text(`mark.${mark}`)}
              </b>
            )}
          </p>
        );
      })}
    </div>
  );
}

function StorageLayers() {
  const text = textsFor(useLang(), { de, en });
  const linked = useLinkedSettings(codec);
  const fault = linked.settings;
  return (
    <LinkedFrame
      linked={linked}
      text={text}
      stageClass="widget-pinned"
      summary={text(`say.${fault}`)}
      guess={{
        options: { 1: text('guess.one'), 2: text('guess.two'), 3: text('guess.three') },
        outcome: layersOutcome(fault),
      }}
    >
      <div class="drawing sy-body">
        <fieldset class="sy-faults" aria-label={text('faults')}>
          <b aria-hidden="true">{text('faults')}</b>
          {FAULTS.map((one) => (
            <label key={one} data-origin={ORIGINS[one]}>
              <input
                type="radio"
                name={linked.id}
                checked={one === fault}
                onChange={() => linked.change(one)}
              />
              {text(`fault.${one}`)}
            </label>
          ))}
        </fieldset>
        {STACKS.map((stack) => (
          <Column key={stack} stack={stack} fault={fault} />
        ))}
      </div>
    </LinkedFrame>
  );
}

export default withErrorBoundary(StorageLayers);
