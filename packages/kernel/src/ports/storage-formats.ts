/**
 * The storage formats, oldest first. All have the same records: the number only makes an earlier
 * release refuse a directory. A mark is a value that is stored once the log may hold entries that
 * such a release cannot apply. A directory has the `format` of its newest mark, or that row's
 * `journalFormat` while a journal may hold later writes.
 */
export const storageFormats = [
  { mark: undefined, format: 3, journalFormat: 6 },
  { mark: 'features', format: 4, journalFormat: 6 }, // Refused by 0.1.0.
  { mark: 'features-2', format: 5, journalFormat: 6 }, // Refused up to 0.2.0.
  { mark: 'features-3', format: 7, journalFormat: 8 }, // Refused up to 0.3.0.
  { mark: 'features-4', format: 9, journalFormat: 10 }, // Refused up to 0.4.0.
] as const

/** The name of the value that marks storage format 4. */
export const featuresValue = storageFormats[1].mark
/** The name of the value that marks storage format 5. */
export const laterFeaturesValue = storageFormats[2].mark
/** The name of the value that marks storage format 7. */
export const thirdFeaturesValue = storageFormats[3].mark
/** The name of the value that marks storage format 9. */
export const fourthFeaturesValue = storageFormats[4].mark
