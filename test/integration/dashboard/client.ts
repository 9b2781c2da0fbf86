/** A client of the dashboard that, unlike `fetch`, can send any header. */
import { once } from 'node:events'
import { type IncomingMessage, type OutgoingHttpHeaders, request } from 'node:http'
import { text } from 'node:stream/consumers'

export const token = 'the-token-of-the-tests'
export const signedIn = { authorization: `Bearer ${token}` }

export async function ask(url: string, headers: OutgoingHttpHeaders = {}, body?: string) {
  const sent = request(url, { method: body === undefined ? 'GET' : 'POST', headers }).end(body)
  const [response] = (await once(sent, 'response')) as [IncomingMessage]
  return { status: response.statusCode, headers: response.headers, text: await text(response) }
}

/** Uses the token of the address, if it has one. */
export function signInAt(url: string) {
  return { authorization: `Bearer ${url.split('#token=')[1] ?? token}` }
}

export async function view(url: string, query: Record<string, string>) {
  const address = new URL(`?${new URLSearchParams(query)}`, url).href
  return JSON.parse((await ask(address, signInAt(url))).text)
}

export function act(url: string, action: unknown, headers: OutgoingHttpHeaders = signInAt(url)) {
  return ask(url, { 'content-type': 'application/json', ...headers }, JSON.stringify(action))
}
