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
import { requireFields, requireRule } from '../options/rules.ts'
import type { Peer } from '../peer.ts'
import { processWide } from '../process-wide.ts'
import { type Labels, type Observed, observedMetrics, type Timed, timedMetrics } from './catalog.ts'
import { type JobMetric, jobMetrics } from './job-catalog.ts'
import { checkPeer } from './peer-argument.ts'
import type { PeerMonitor } from './peer-monitor.ts'
import { PeerSet, type Registration } from './peer-set.ts'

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
  const observables = new Map(observedMetrics.map((one) => [one, observableOf(meter, one)]))
  const peers = new PeerSet({
    record: (monitor, metric, seconds, labels) =>
      histograms.get(metric)?.record(seconds, withPeer(monitor, labels)),
  })
  const collect = (result: BatchObservableResult) => {
    for (const monitor of peers.monitors) {
      for (const [metric, observable] of observables) {
        for (const { value, labels } of monitor.read(metric)) {
          result.observe(observable, value, withPeer(monitor, labels))
        }
      }
    }
  }
  meter.addBatchObservableCallback(collect, [...observables.values()])
  observeJobs(meter, peers)
  return peers
}

function observeJobs(meter: Meter, peers: PeerSet): void {
  const observables = new Map(jobMetrics.map((one) => [one, observableOf(meter, one)]))
  const collect = async (result: BatchObservableResult) => {
    const reads = peers.monitors.flatMap((monitor) =>
      Array.from(observables, async ([metric, observable]) => {
        for (const { value, labels } of await monitor.readJobs(metric)) {
          result.observe(observable, value, withPeer(monitor, labels))
        }
      }),
    )
    await Promise.all(reads)
  }
  meter.addBatchObservableCallback(collect, [...observables.values()])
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
