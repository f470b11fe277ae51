terms:
  - term: Geohash
    synonyms: [geohashing]
    definition: >-
      A geohash encodes a location as a string that names a grid cell, and a longer string names a smaller
      cell. Nearby points usually share a prefix, so a proximity search becomes a lookup of one cell and its
      neighbors.
  - term: Quadtree
    synonyms: [quad tree]
    definition: >-
      A quadtree indexes points on a map by splitting an area into four quadrants whenever it holds too many
      points. Dense cities get small cells and empty regions get large ones, which keeps proximity searches
      fast.
  - term: Geospatial index
    synonyms: [spatial index]
    definition: >-
      A geospatial index groups objects that are close together on a map. A query fetches candidates from a
      few cells or boxes and then checks their exact positions.
  - term: Proximity search
    synonyms: [nearby search]
    definition: >-
      A proximity search finds the objects within some distance of a point, or the nearest few. It uses a
      geospatial index to avoid computing the distance to every object.
  - term: Haversine formula
    synonyms: [haversine distance]
    definition: >-
      The haversine formula computes the distance between two coordinates along the surface of a sphere. It
      gives the direct distance, which can be very different from the distance by road.
  - term: Space-filling curve
    definition: >-
      A space-filling curve visits every cell of a grid in an order that keeps most neighbors close together.
      It lets a one-dimensional index, such as a B-tree, store locations.
  - term: R-tree
    definition: >-
      An R-tree is a balanced tree that groups nearby objects into nested bounding rectangles. It can index
      lines and polygons as well as points.
  - term: S2
    synonyms: [S2 geometry]
    definition: >-
      S2 is a library that divides the globe into nested four-sided cells with 64-bit IDs. It can cover any
      region with a small number of ID ranges.
  - term: H3
    definition: >-
      H3 is a global grid of mostly hexagonal cells at several resolutions. Its evenly spaced neighbors suit
      expanding searches, but its cells don't nest exactly.
  - term: Geofencing
    synonyms: [geofence]
    definition: >-
      Geofencing detects whether a position is inside a defined zone, such as a delivery area. An index finds
      the candidate zones, and a point-in-polygon test gives the exact answer.
