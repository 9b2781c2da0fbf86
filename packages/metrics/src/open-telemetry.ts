/**
 * Exports peers through the OpenTelemetry API. The package bundles its own copy of that library, so
 * the public types name none of its interfaces.
 */
import {
  type BatchObservableResult,
  type Histogram,
  type Meter,
  type MeterProvider,
  metrics,
  type Observable,
} from '@opentelemetry/api'
import type { Peer } from '@quorate/peer'
import { checkPeer, processWide, requireFields, requireRule } from '@quorate/peer/internal'
import { type Labels, type Observed, observedMetrics, type Timed, timedMetrics } from './catalog.ts'
import { type JobMetric, jobMetrics } from './jobs/catalog.ts'
import type { PeerMonitor, Sample } from './peer-monitor.ts'
import { PeerSet } from './peer-set.ts'
import type { Registration } from './registration.ts'

/** A `MeterProvider` for version 1.3 or later of the API. */
export interface MeterProviderLike {
  getMeter(name: string): unknown
}

export interface OpenTelemetryOptions {
  /** @default the global provider at the time of the call; without one, nothing is reported */
  readonly meterProvider?: MeterProviderLike | undefined
}

const peerSets = processWide('openTelemetry', () => new WeakMap<MeterProviderLike, PeerSet>())

/**
 * Reports a peer to an OpenTelemetry meter provider. Several peers can share a provider. A peer that
 * is registered again is reported once, until each of its registrations is disposed.
 *
 * @throws QuorateError ERR_QUORATE_OPTION
 */
export function openTelemetryMetrics(peer: Peer, options: OpenTelemetryOptions = {}): Registration {
  checkPeer(peer)
  const rule = 'an object such as { meterProvider }'
  requireRule('options', 'a meter provider', !isProvider(options), rule)
  requireFields(undefined, options, ['meterProvider'])
  const { meterProvider = globalProvider() } = options
  requireRule('meterProvider', meterProvider, isProvider(meterProvider), 'a MeterProvider')
  const peers = peerSets.get(meterProvider) ?? peerSetOn(meterProvider.getMeter('quorate') as Meter)
  peerSets.set(meterProvider, peers)
  return peers.add(peer)
}

function isProvider(value: unknown): boolean {
  return typeof (value as Partial<MeterProviderLike> | undefined)?.getMeter === 'function'
}

/**
 * All copies of the API share one global slot, but a copy ignores a provider that an older copy
 * registered, in case it lacks newer methods. This file calls none of those, so it reads the slot.
 */
function globalProvider(): MeterProvider {
  const slot: { metrics?: MeterProvider } | undefined = Reflect.get(
    globalThis,
    Symbol.for('opentelemetry.js.api.1'),
  )
  return slot?.metrics ?? metrics.getMeterProvider()
}

function peerSetOn(meter: Meter): PeerSet {
  const histograms = new Map(timedMetrics.map((metric) => [metric, histogramOf(meter, metric)]))
  const peers = new PeerSet({
    record: (monitor, metric, seconds, labels) =>
      histograms.get(metric)?.record(seconds, withPeer(monitor, labels)),
  })
  observe(meter, peers, observedMetrics, (monitor, metric) => monitor.read(metric))
  observe(meter, peers, jobMetrics, (monitor, metric) => monitor.readJobs(metric))
  return peers
}

/** Reads these metrics of all peers at each collection. */
function observe<Metric extends Observed | JobMetric>(
  meter: Meter,
  peers: PeerSet,
  metrics: readonly Metric[],
  read: (monitor: PeerMonitor, metric: Metric) => Sample[] | Promise<Sample[]>,
): void {
  const instruments = metrics.map((metric) => ({
    metric,
    observable: observableOf(meter, metric),
    ended: new EndedSeries(),
  }))
  const samplesOf = async (monitor: PeerMonitor, metric: Metric) =>
    (await read(monitor, metric)).map((one) => ({ ...one, labels: withPeer(monitor, one.labels) }))
  const collect = async (result: BatchObservableResult) => {
    const reads = instruments.map(async ({ metric, observable, ended }) => {
      const ofPeers = await Promise.all(peers.monitors.map((one) => samplesOf(one, metric)))
      const samples = ofPeers.flat()
      for (const { value, labels } of samples) result.observe(observable, value, labels)
      // The last total of a counter stays true, and a time of 0 would be a date in 1970.
      if (metric.kind === 'counter' || metric.name.endsWith('_timestamp')) return
      for (const labels of ended.update(samples)) result.observe(observable, 0, labels)
    })
    await Promise.all(reads)
  }
  const observables = instruments.map(({ observable }) => observable)
  meter.addBatchObservableCallback(collect, observables)
}

/**
 * Finds the series of a gauge that have ended. With cumulative temporality the SDK exports the last
 * value of such a series for ever, and the API cannot remove one. A last value of 0 at least keeps
 * a stopped peer from looking like the leader.
 */
class EndedSeries {
  #previous = new Map<string, Labels>()

  /** Returns the labels that the previous collection had and this one lacks. */
  update(samples: readonly Sample[]): Labels[] {
    const previous = this.#previous
    this.#previous = new Map(samples.map(({ labels }) => [JSON.stringify(labels), labels]))
    return [...previous].filter(([key]) => !this.#previous.has(key)).map(([, labels]) => labels)
  }
}

function histogramOf(meter: Meter, { name, help, unit, buckets }: Timed): Histogram {
  const advice = { explicitBucketBoundaries: [...buckets] }
  return meter.createHistogram(name, { description: help, unit: unit ?? '', advice })
}

function observableOf(meter: Meter, { name, help, unit, kind }: Observed | JobMetric): Observable {
  const options = { description: help, unit: unit ?? '' }
  return kind === 'counter'
    ? meter.createObservableCounter(name, options)
    : meter.createObservableGauge(name, options)
}

function withPeer({ cluster, peer }: PeerMonitor, labels: Labels): Labels {
  return { 'quorate.cluster': cluster, 'quorate.peer': peer.name, ...labels }
}
