/**
 * The context-mixing model of the link compressor. It predicts each bit from what followed the same context before;
 * better predictions give shorter output. Its floating-point arithmetic uses only `+ - * /`, so every browser
 * computes the same results.
 */

/** The context lengths, in preceding bytes. */
const LENGTHS = [0, 1, 2, 3, 4, 6, 10] as const;
/** One context for each length, and one for the current word. */
const CONTEXT_COUNT = LENGTHS.length + 1;
/**
 * Each context gives the mixer two inputs: the logit of its probability, and that probability weighted by how often
 * the context occurred.
 */
const INPUT_COUNT = 2 * CONTEXT_COUNT;
const SLOTS = 2 ** 21;
const SEEN_MAX = 250;
const SEEN_CONFIDENT = 8;
/** The learning rate of the mixer's weights. */
const LEARNING_RATE = 0.01;
/** The limit on the magnitude of any logit. */
const LOGIT_MAX = 11;
const LOGIT_STEPS = 4096;

/** The logistic function: e^-x as the limit of (1 - x/n)^n. */
function logistic(logit: number): number {
  let power = 1 - logit / 1024;
  for (let doubled = 0; doubled < 10; doubled++) power *= power;
  return 1 / (1 + power);
}

/** A lookup table of the inverse logistic function, for `LOGIT_STEPS` probabilities between 0 and 1. */
function logitTable(): Float64Array {
  const logits = new Float64Array(LOGIT_STEPS);
  for (let step = 0, logit = -LOGIT_MAX; step < LOGIT_STEPS; step++) {
    while (logit < LOGIT_MAX && logistic(logit) * LOGIT_STEPS < step + 0.5) logit += 1 / 256;
    logits[step] = logit;
  }
  return logits;
}

function mixHash(hash: number, value: number): number {
  const product = Math.imul(hash ^ value, 0x2c1b3c6d) + 1;
  return product ^ (product >>> 15);
}

const ZERO = 48;

/** Updates the hash of the current word. All digits hash alike, because one digit does not predict the next. */
function updateWordHash(word: number, byte: number): number {
  const letter = byte >= ZERO && byte <= 57 ? ZERO : byte;
  const isInWord =
    letter === ZERO || byte === 45 || (byte >= 65 && byte <= 90) || (byte >= 97 && byte <= 122);
  return isInWord ? mixHash(word, letter) : byte;
}

export class ContextModel {
  readonly #logits = logitTable();
  /** For each context slot: the probability of a 1, and how often the context has occurred. */
  readonly #chances = new Float32Array(SLOTS).fill(0.5);
  readonly #seen = new Uint8Array(SLOTS);
  /** The mixer's weights, with one set for each longest context seen before. */
  readonly #weights = new Float64Array((CONTEXT_COUNT + 1) * INPUT_COUNT).fill(0.3);
  readonly #inputs = new Float64Array(INPUT_COUNT);
  readonly #contexts = new Int32Array(CONTEXT_COUNT);
  readonly #slots = new Int32Array(CONTEXT_COUNT);
  readonly #before = new Uint8Array(16);
  #length = 0;
  #word = 0;
  /** The bits of the current byte so far, after a leading 1. */
  #bits = 1;
  #weightsAt = 0;
  #chance = 0.5;

  constructor() {
    this.#updateContexts();
  }

  /** An independent model that has learned the same. Call it between bits, not between `predict` and `learn`. */
  copy(): ContextModel {
    const copy = new ContextModel();
    copy.#chances.set(this.#chances);
    copy.#seen.set(this.#seen);
    copy.#weights.set(this.#weights);
    copy.#contexts.set(this.#contexts);
    copy.#before.set(this.#before);
    copy.#length = this.#length;
    copy.#word = this.#word;
    copy.#bits = this.#bits;
    return copy;
  }

  /** Returns the probability that the next bit is a 1. */
  predict(): number {
    let longest = 0;
    for (let at = 0; at < CONTEXT_COUNT; at++) {
      const slot = mixHash(this.#contexts[at] ?? 0, this.#bits * 0x9e3779) & (SLOTS - 1);
      this.#slots[at] = slot;
      const seen = this.#seen[slot] ?? 0;
      const chance = this.#chances[slot] ?? 0;
      if (seen > 0) longest = at + 1;
      this.#inputs[at] = seen > 0 ? (this.#logits[Math.floor(chance * (LOGIT_STEPS - 1))] ?? 0) : 0;
      this.#inputs[at + CONTEXT_COUNT] = ((chance - 0.5) * Math.min(seen, SEEN_CONFIDENT)) / 2;
    }
    this.#weightsAt = longest * INPUT_COUNT;
    let logit = 0;
    for (let at = 0; at < INPUT_COUNT; at++) {
      logit += (this.#inputs[at] ?? 0) * (this.#weights[this.#weightsAt + at] ?? 0);
    }
    this.#chance = logistic(Math.min(LOGIT_MAX, Math.max(-LOGIT_MAX, logit)));
    return this.#chance;
  }

  /** Updates the model with the actual value of the bit just predicted. */
  learn(bit: 0 | 1): void {
    const scaledError = (bit - this.#chance) * LEARNING_RATE;
    for (let at = 0; at < INPUT_COUNT; at++) {
      const weight = this.#weightsAt + at;
      this.#weights[weight] = (this.#weights[weight] ?? 0) + (this.#inputs[at] ?? 0) * scaledError;
    }
    for (let at = 0; at < CONTEXT_COUNT; at++) {
      const slot = this.#slots[at] ?? 0;
      const seen = this.#seen[slot] ?? 0;
      const chance = this.#chances[slot] ?? 0;
      this.#chances[slot] = chance + (bit - chance) / (seen + 1.3);
      if (seen < SEEN_MAX) this.#seen[slot] = seen + 1;
    }
    this.#bits = this.#bits * 2 + bit;
    if (this.#bits >= 256) this.#finishByte(this.#bits - 256);
  }

  #finishByte(byte: number): void {
    this.#before[this.#length % 16] = byte;
    this.#length++;
    this.#word = updateWordHash(this.#word, byte);
    this.#bits = 1;
    this.#updateContexts();
  }

  #updateContexts(): void {
    for (let at = 0; at < LENGTHS.length; at++) {
      let hash = at;
      for (let back = 1; back <= (LENGTHS[at] ?? 0); back++) {
        hash = mixHash(hash, this.#before[(this.#length - back + 16) % 16] ?? 0);
      }
      this.#contexts[at] = hash;
    }
    this.#contexts[LENGTHS.length] = mixHash(this.#word, LENGTHS.length << 8);
  }
}
