/** Draws the headline ratios as an SVG bar chart, on a logarithmic axis that starts each bar at 1. */
import { type HeadlineResult, writtenRatio } from './headline.ts'

const width = 800
const rowHeight = 22
const top = 34
const plot = { left: 360, right: 740 }
const ticks = [0.25, 0.5, 1, 2, 4, 8, 16, 32, 64]
const [minRatio, maxRatio] = [0.15, 100]
const colors = { ahead: '#0969da', behind: '#bc4c00', text: '#1f2328', grid: '#d1d9e0' }

export function chartOf(results: readonly HeadlineResult[]): string {
  const bottom = top + results.length * rowHeight
  const height = bottom + 24
  const title = 'Quorate relative to the better of ZooKeeper and etcd. Right of 1×, Quorate leads.'
  return [
    `<svg xmlns="http://www.w3.org/2000/svg" width="${width}" height="${height}" font-family="sans-serif" font-size="12" fill="${colors.text}"><title>Quorate relative to the better of ZooKeeper and etcd</title>`,
    `<rect width="${width}" height="${height}" fill="#fff"/>`,
    text(width / 2, 18, title, 'middle'),
    ...ticks.map(
      (tick) =>
        rect(xOf(tick), top, 1, bottom - top, tick === 1 ? colors.text : colors.grid) +
        text(xOf(tick), bottom + 16, `${tick}×`, 'middle'),
    ),
    ...results.map((result, i) => rowOf(result, top + i * rowHeight)),
    '</svg>\n',
  ].join('\n')
}

function rowOf({ title, ratio = Number.NaN }: HeadlineResult, y: number): string {
  const label = text(plot.left - 8, y + 15, title, 'end')
  if (Number.isNaN(ratio)) return label
  const [from, to] = [xOf(Math.min(ratio, 1)), xOf(Math.max(ratio, 1))]
  const bar = rect(from, y + 4, to - from, 14, ratio >= 1 ? colors.ahead : colors.behind)
  return label + bar + text(width - 8, y + 15, `${writtenRatio(ratio)}×`, 'end')
}

/** A ratio beyond the axis ends at its edge; the number beside the bar stays exact. */
function xOf(ratio: number): number {
  const within = Math.min(Math.max(ratio, minRatio), maxRatio)
  const share = Math.log(within / minRatio) / Math.log(maxRatio / minRatio)
  return Math.round(plot.left + share * (plot.right - plot.left))
}

function rect(x: number, y: number, across: number, down: number, fill: string): string {
  return `<rect x="${x}" y="${y}" width="${across}" height="${down}" fill="${fill}"/>`
}

function text(x: number, y: number, content: string, anchor: 'middle' | 'end'): string {
  const escaped = content.replaceAll('&', '&amp;').replaceAll('<', '&lt;')
  return `<text x="${x}" y="${y}" text-anchor="${anchor}">${escaped}</text>`
}
