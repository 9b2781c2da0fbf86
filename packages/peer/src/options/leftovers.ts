/** Recognizes text that was meant for a shell or for a person, and has ended up in a value. */

const substitution = /\$\(.+\)|\$\{.+\}|\{\{.+\}\}|^`.+`$|%[A-Z_][A-Z\d_]{2,}%|\$env:/s

/** A generated password may have a dollar sign anywhere, so only the start of a secret counts. */
const reference = { inText: /\$[A-Za-z_]/, inSecret: /^\$[A-Za-z_]\w*(\/[\w./-]*)?$/ }

/** One in 64 secrets in base64 starts with a slash, so that alone shows no path. */
const paths = [
  /^(\.{1,2}[/\\]|~\/|[A-Za-z]:\\)/,
  /^\/([a-z]{3,}|Users|Volumes|Library)\/.*[^=]$/,
  /^[a-z\d_.-]*\/[a-z\d_./-]+$/,
  /^\S+\.(txt|key|secret)$/,
]

/** Completes a sentence that starts with the value's name. It never quotes the value. */
export function leftoverIn(value: string, { isSecret = false } = {}): string | undefined {
  const text = value.trim()
  if (substitution.test(text) || reference[isSecret ? 'inSecret' : 'inText'].test(text)) {
    const effect = isSecret ? 'that guessable text is the secret' : 'that text counts as written'
    return `contains a variable or a command that no shell has expanded, so ${effect}; write the value itself${isSecret ? rotation : ''}`
  }
  if (isSecret && paths.some((path) => path.test(text))) {
    return `looks like a path, and that guessable text is the secret; pass the file's contents, or name the file in QUORATE_SECRET_FILE${rotation}`
  }
  if (!/\s#(?!\d)/.test(text)) return undefined
  return 'contains a comment, which counts as part of it; put comments on their own lines'
}

const rotation = ', and in a running cluster rotate the secret'
